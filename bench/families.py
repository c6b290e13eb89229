"""Compares tables that have a family of their own with the same tables in a shared family, or derived from one finer table (docs/design/statistics.md).

    python families.py PROGRAM DATA PERIOD     # a data folder of a simulation, with `keys_dir`; it is copied, and not changed
    python families.py PROGRAM DATA PERIOD --shared     # the shared families alone

Both ways pay the same rho in total. The reference is the table at 64 times its price, whose noise is an eighth.
The error is the sum of absolute differences over the reference's total; a hidden cell counts as zero. Needs pandas.
"""

import re
import shutil
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path

import pandas as pd

program, data, period = sys.argv[1:4]
REPEATS = 3

# For each comparison: the product, the finest rows with their bound, and each table as (rows, bound, measure, prices).
COMPARISONS = [
    ("visitors", "present_in segment visit_frequency", 8, [
        ("present_in segment", 8, "people", dict(quality=4, people=20, rows=10)),
        ("present_in visit_frequency", 8, "people", dict(quality=3, people=16, rows=8)),
    ]),
    ("trips", "origin_lad destination_lad daypart", 12, [
        ("origin_lad destination_lad", 6, "rows", dict(quality=3, people=10, rows=10)),
        ("origin_lad destination_lad daypart", 12, "rows", dict(quality=3, people=20, rows=20)),
        ("origin_lad daypart", 8, "rows", dict(quality=2, people=7, rows=7)),
    ]),
    ("trips", "origin_activity destination_activity distance_band", 12, [
        ("purpose distance_band", 12, "rows", dict(quality=1, people=5, rows=4)),
        ("origin_activity destination_activity", 9, "rows", dict(quality=1, people=3, rows=3)),
    ]),
    *((product, "mcc journey", 2, [
        ("mcc journey", 2, "rows", dict(quality=2, people=6, rows=4)),
        ("mcc", 2, "nights", dict(quality=2, people=6, rows=4, nights=6)),
    ]) for product in ("inbound", "outbound")),
]  # fmt: skip


def family(rows, bound, quality, tables, times=1):
    """A family of a product's file; a table is (name, by, prices), and prices are in ten-thousandths of rho."""
    price = lambda it: f'"{it * times / 1e4:.4f}"'
    key = lambda it: "rho" if it == "people" else f"{it}_rho"
    prices = lambda own: ", ".join(f"{key(name)} = {price(it)}" for name, it in own.items() if name != "quality")
    tables = ", ".join(f'{{ name = "{name}", by = {by.split()}, {prices(own)} }}' for name, by, own in tables)
    return f'[[family]]\nrows = {rows.split()}\ncontribution_bound = {bound}\nquality_rho = {price(quality)}\ndelta = "1e-12"\ntables = [{tables}]\n'


def released(product, rows, bound, prices, times=1):
    """The published cells of a family with one table."""
    return sheet_of(product, family(rows, bound, prices["quality"], [("all", "", prices)], times))


def sheet_of(product, families):
    with tempfile.TemporaryDirectory() as folder:
        own = shutil.copytree(data, Path(folder, "data"))
        settings = (own / "quorate.toml").read_text()
        keys = shutil.copytree(Path(data, tomllib.loads(settings)["keys_dir"]), Path(folder, "keys"))
        (own / "quorate.toml").write_text(re.sub("(?m)^keys_dir = .*", f'keys_dir = "{keys}"', settings))
        policy = (own / "policy/policy.toml").read_text().split("[products]\n")[0]
        policy = re.sub(r'(\[caps\]\n(#.*\n)*)rho = ".*"', r'\1rho = "0.5"', policy)
        (own / "policy/policy.toml").write_text(f'{policy}[products]\n{product} = "{product}.toml"\n')
        (own / f"policy/{product}.toml").write_text(f'product = "{product}"\npurpose = "A comparison"\n{families}')
        done = subprocess.run([program, "release", "run", product, "--period", period], cwd=own, capture_output=True, text=True)
        if done.returncode:
            sys.exit(done.stderr)
        (path,) = own.glob("releases/*/data.csv")
        return pd.read_csv(path, dtype=str, keep_default_na=False)


def figures(sheet, rows, measure):
    """The sums of published cells by these rows. Passers and excursions count only in a table that names them."""
    for key, label in ("segment", "passer"), ("journey", "excursion"):
        if key in sheet and key not in rows.split():
            sheet = sheet[sheet[key] != label]
    if "purpose" in rows and "purpose" not in sheet:
        ends = zip(sheet.origin_activity, sheet.destination_activity)
        sheet = sheet.assign(purpose=["home_work" if {*it} == {"home", "work"} else "home_other" if "home" in it else "other" for it in ends])
    sheet = sheet[sheet[measure].str.isdigit()]
    return sheet[measure].astype(int).groupby([sheet[it] for it in rows.split()]).sum()


def shared():
    """The people of districts by band: each in a family of its own, in the two default families, and in one."""
    people = lambda it: dict(people=it)
    segment, frequency, ring = ((it, it) for it in ("segment", "visit_frequency", "home_distance"))
    total, area = ("district", ""), ("area", "area")
    of_bands = lambda quality, *tables: family("present_in", 8, quality, [(*it, people(rho)) for it, rho in tables])
    alone = lambda band, quality, rho, times=1: family(f"present_in {band[0]}", 8, quality, [(band[0], "", people(rho))], times)
    ways = [
        [alone(segment, 4, 20) + alone(frequency, 3, 16), of_bands(3, (total, 7), (area, 18)) + alone(ring, 3, 13)],
        [of_bands(4, (total, 5), (segment, 20), (frequency, 17)), of_bands(3, (total, 7), (area, 18), (ring, 13))],
        [of_bands(4, (total, 7), (segment, 22), (frequency, 19), (area, 20), (ring, 15))],
    ]
    ways = [[[sheet_of("visitors", it) for it in way] for _ in range(REPEATS)] for way in ways]
    print("| table | cells | apart: published, error, in published cells | two families | one family |\n|---|---|---|---|---|")
    for name, by in total, segment, frequency, area, ring:
        exact = family(f"present_in {by}", 8, 4, [(name, "", people(20))], 64) if by not in ("", "area") else family("present_in", 8, 4, [(name, by, people(20))], 64)
        cells = lambda sheet: figures(sheet[sheet.level == name], f"present_in {by}", "people")
        reference, columns = cells(sheet_of("visitors", exact)), []
        for way in ways:
            found = [cells(next(it for it in sheets if name in it.level.values)) for sheets in way]
            errors = [(len(it), reference.sub(it, fill_value=0).abs().sum() / reference.sum(), (it - reference[it.index]).abs().sum() / reference[it.index].sum()) for it in found]
            columns.append("{:.0f}, {:.3f}, {:.3f}".format(*pd.DataFrame(errors).mean()))
        print(f"| {name} | {len(reference)} | " + " | ".join(columns) + " |", flush=True)


shared()
if "--shared" in sys.argv:
    sys.exit()
print("\n| product | table | figure | cells | error, measured | error, derived |\n|---|---|---|---|---|---|")
for product, finest, most, tables in COMPARISONS:
    together = pd.DataFrame([it[3] for it in tables]).sum().to_dict()
    # One family needs one measurement of its quality; the rest pays for its people.
    quality = max(it[3]["quality"] for it in tables)
    together |= dict(quality=quality, people=together["people"] + together["quality"] - quality)
    shared = [released(product, finest, most, together) for _ in range(REPEATS)]
    for rows, bound, measure, prices in tables:
        reference = figures(released(product, rows, bound, prices, 64), rows, measure)
        error = lambda sheets: sum(reference.sub(figures(it, rows, measure), fill_value=0).abs().sum() for it in sheets) / REPEATS / reference.sum()
        own = [released(product, rows, bound, prices) for _ in range(REPEATS)]
        print(f"| `{product}` | {rows.replace(' ', ' × ')} | {measure} | {len(reference)} | {error(own):.3f} | {error(shared):.3f} |", flush=True)
