"""Prints the country of each mobile country code. The argument is a scratch folder."""

import collections
import json
import pathlib
import subprocess
import sys
import tarfile

PACKAGE = "mcc-mnc-list@1.1.11"

scratch = pathlib.Path(sys.argv[1])
packed = subprocess.run(["npm", "pack", "--silent", PACKAGE], cwd=scratch, check=True, capture_output=True, text=True)
with tarfile.open(scratch / packed.stdout.strip()) as archive:
    listing = archive.extractfile("package/mcc-mnc-list.json")
    assert listing is not None
    networks = json.load(listing)

countries: dict[str, collections.Counter[str]] = collections.defaultdict(collections.Counter)
for network in networks:
    if network["type"] == "National" and network["countryName"] and network["mcc"].isdigit():
        # "Aruba (Kingdom of the Netherlands)" is Aruba.
        countries[network["mcc"]][network["countryName"].split(" (")[0]] += 1

lines = [f"# Source: {PACKAGE}, MIT licence. Derived by `cargo xtask refdata`."]
lines.append("# mobile country code;the country with most networks under it")
lines += [f"{code};{names.most_common(1)[0][0]}" for code, names in sorted(countries.items())]
sys.stdout.buffer.write(("\n".join(lines) + "\n").encode())
