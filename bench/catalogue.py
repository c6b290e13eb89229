"""Holds a month's releases against exact counts: the share of people or trips in cells published within ±10 %.

Usage: catalogue.py EXACT DIR PERIOD [DIR_BEFORE]. Needs pandas. DIR is a data folder of simulated people with
`synthetic = true`, and EXACT the output of `cargo run --release -p quorate-engine --example exact_counts DIR PERIOD`.
DIR_BEFORE has the same people under another policy, and is scored too. Flows within one place are left out.
`lost` is the share of people in hidden cells that reach the threshold: complementary suppression, and bad luck.
"""

import json
import sys
from pathlib import Path

import pandas as pd

FIRST_PRODUCTS = ["residents", "presence", "web_audience"]
COLUMNS = ["product", "table", "keys", "labels", "measure", "amount", "days"]


def exact(path: str) -> pd.DataFrame:
    """The true value of every figure that has people."""
    truth = pd.read_csv(path, sep="\t", names=COLUMNS, keep_default_na=False, dtype={"labels": str, "keys": str})
    truth["truth"] = truth.amount / truth.days
    ends = truth.labels.str.split("|")
    truth["is_inside"] = truth["keys"].str.match(r"origin(_lad)?\|destination") & (ends.str[0] == ends.str[1])
    return truth


def scores(truth: pd.DataFrame, folder: Path, period: str) -> pd.DataFrame:
    """One row for each table and measure of the folder's releases."""
    rows = []
    for product, of_product in truth.groupby("product", sort=False):
        releases = sorted(folder.glob(f"releases/{product}-{period}-*"))
        if not releases:
            continue
        tables = {it["name"]: it for it in json.loads((releases[-1] / "manifest.json").read_text())["marginals"]}
        data = pd.read_csv(releases[-1] / "data.csv", dtype=str, keep_default_na=False)
        for (table, keys, measure), cells in of_product.groupby(["table", "keys", "measure"], sort=False):
            if table not in tables:
                continue
            own = data[data.level == table]
            shown = own[[measure, f"{measure}_lo", f"{measure}_hi"]].apply(pd.to_numeric, errors="coerce")
            shown.columns = ["value", "lo", "hi"]
            names = keys.split("|") if keys else []
            shown["labels"] = (
                own[names[0]].str.cat(own[names[1:]], sep="|") if names[1:] else own[names[0]] if names else ""
            )
            both = cells.merge(shown.dropna(), on="labels", how="left")
            missed = ~((both.value - both.truth).abs() <= 0.1 * both.truth)
            published, between = both.dropna(), ~both.is_inside
            is_lost = both.value.isna() & (both.truth >= tables[table]["threshold"])
            price = next((it for it in tables[table].get("sums", []) if it["measure"] == measure), tables[table])
            rows.append(
                {
                    "product": product,
                    "table": table,
                    "measure": measure,
                    "rho": float(price["rho"]),
                    "sigma": price["sigma"],
                    "threshold": tables[table]["threshold"],
                    "cells": len(both),
                    "published": len(published),
                    "held": int(((published.lo <= published.truth) & (published.truth <= published.hi)).sum()),
                    "within": 100 * (1 - both.amount[missed & between].sum() / max(both.amount[between].sum(), 1)),
                    "lost": 100 * both.amount[is_lost].sum() / both.amount.sum() if measure == "people" else None,
                    "between": both.amount[between].sum(),
                    "missed": both.amount[missed].sum(),
                }
            )
    return pd.DataFrame(rows)


def summary(name: str, part: pd.DataFrame) -> str:
    """The mean over figures, and the intervals of all their cells."""
    held = 100 * part.held.sum() / max(part.published.sum(), 1)
    return (
        f"{name}: {len(part)} figures, {part.within.mean():.1f} % within ±10 %, "
        f"{part.published.sum()} of {part.cells.sum()} cells, "
        f"median threshold {part.threshold.median():.0f}, {held:.1f} % of intervals hold"
    )


def main() -> None:
    """Prints every figure, then the summaries."""
    truth, period = exact(sys.argv[1]), sys.argv[3]
    for folder in [sys.argv[2], *sys.argv[4:]]:
        found = scores(truth, Path(folder), period)
        found["holds"] = 100 * found.held / found.published
        print(
            found.drop(columns=["held", "between", "missed"])
            .round({"within": 1, "lost": 1, "holds": 1, "sigma": 0})
            .to_string(index=False)
        )
        print(summary(f"{folder}, the first three products", found[found["product"].isin(FIRST_PRODUCTS)]))
        print(summary(f"{folder}, all products", found))
        print(summary(f"{folder}, people", found[found.measure == "people"]))
        print(summary(f"{folder}, sums", found[found.measure != "people"]))
        trips = found[(found["product"] == "trips") & (found.measure == "rows")].set_index("table")
        if "district_flow_day_type" in trips.index:
            fine, pooled = trips.loc["district_flow_day_type"], trips.loc["flow_day_type"]
            # At worst, every trip in an inaccurate pair of authorities is between two districts.
            least = 100 * (1 - pooled.missed / fine["between"])
            print(
                f"trips between districts: {fine.within:.1f} % by district, "
                f"{least:.1f} % or more in their pair of authorities"
            )


if __name__ == "__main__":
    main()
