"""Compares tables that are measured by themselves with the same tables derived from one finer table (decision 48).

    python families.py PROGRAM DATA PERIOD     # a data folder of a simulation, with `keys_dir`; it is copied, and not changed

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


def released(product, rows, bound, prices, times=1):
    """The published cells of one family; prices are in ten-thousandths of rho."""
    rho = {name: f'"{it * times / 1e4:.4f}"' for name, it in prices.items()}
    sums = "".join(f", {it}_rho = {rho[it]}" for it in ("rows", "nights") if it in rho)
    with tempfile.TemporaryDirectory() as folder:
        own = shutil.copytree(data, Path(folder, "data"))
        settings = (own / "quorate.toml").read_text()
        keys = shutil.copytree(Path(data, tomllib.loads(settings)["keys_dir"]), Path(folder, "keys"))
        (own / "quorate.toml").write_text(re.sub("(?m)^keys_dir = .*", f'keys_dir = "{keys}"', settings))
        policy = (own / "policy/policy.toml").read_text().split("[products]\n")[0]
        policy = re.sub(r'(\[caps\]\n(#.*\n)*)rho = ".*"', r'\1rho = "0.5"', policy)
        (own / "policy/policy.toml").write_text(f'{policy}[products]\n{product} = "{product}.toml"\n')
        (own / f"policy/{product}.toml").write_text(
            f'product = "{product}"\npurpose = "A comparison"\n[[family]]\nrows = {rows.split()}\ncontribution_bound = {bound}\n'
            f'quality_rho = {rho["quality"]}\ndelta = "1e-12"\ntables = [{{ name = "all", rho = {rho["people"]}{sums} }}]\n'
        )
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


print("| product | table | figure | cells | error, measured | error, derived |\n|---|---|---|---|---|---|")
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
