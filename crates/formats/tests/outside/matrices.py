"""Validates an OMX file with `openmatrix`, and prints what it holds: matrices.py FILE"""

import contextlib
import io
import json
import math
import sys

import openmatrix
from openmatrix import validator

with contextlib.redirect_stdout(io.StringIO()) as said:
    validator.run_checks(sys.argv[1])
assert "Overall :  Pass" in said.getvalue() and "Fail" not in said.getvalue(), said.getvalue()
with openmatrix.open_file(sys.argv[1]) as file:
    found = {
        name: [[None if math.isnan(it) else int(it) for it in row] for row in file[name][:]]
        for name in file.list_matrices()
    }
    print(json.dumps([found, [it.decode() for it in file.map_entries("zone_name")]]))
