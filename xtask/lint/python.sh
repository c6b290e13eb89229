#!/usr/bin/env bash
# Makes a folder with ruff and mypy.
set -euo pipefail
python3 -m venv "${1:?the folder to make}"
"$1/bin/pip" install --quiet --disable-pip-version-check --no-compile ruff==0.17.9 mypy==2.5.0
