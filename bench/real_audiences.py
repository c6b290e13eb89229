"""Holds releases of a real file against its true audiences (docs/audience-accuracy.md).

    python real_audiences.py QUORATE FOLDER [DRAWS]     # FOLDER has msweb_visits.csv.gz and msweb_vroots.csv

Needs duckdb, which counts the truth from the raw file. Each draw is a release from a fresh copy of the loaded folder.
(1) Every site. (2) Every pair, as a list of 40,470 sites. (3) The large pairs, with `web_overlap`. (4) Every site again,
with and without one more person who visits a thousand sites.
"""

import csv
import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from itertools import combinations
from pathlib import Path
from statistics import mean, median, stdev

import duckdb

program, real = Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve()
DRAWS = int(sys.argv[3]) if len(sys.argv) > 3 else 20
MAPPING = (Path(__file__).parents[1] / "examples/msweb.toml").read_text()
SIZES = [(0, 0), (1, 49), (50, 199), (200, 499), (500, 1999), (2000, 10**9)]
AUDIENCE = """product = "web_audience"
purpose = "Audiences against the truth"
[[family]]
rows = ["site"]
contribution_bound = 12
quality_rho = "0.002"
delta = "1e-11"
tables = [{ name = "base", rows = false, rho = "0.0005" }, { name = "site", rho = "0.04" }]
"""
OVERLAP = """product = "web_overlap"
purpose = "Pairs against the truth"
[[family]]
rows = ["combination"]
contribution_bound = 13
delta = "1e-11"
tables = [{ name = "combination", rho = "0.04" }]
[lists]
"""

duckdb.sql(f"create table visit as from read_csv('{real}/msweb_visits.csv.gz')")
duckdb.sql("""create table pair as select a.user, a.vroot || '+' || b.vroot as vroot
              from visit a join visit b on a.user = b.user and a.vroot < b.vroot""")
labels = dict(duckdb.sql(f"select vroot::text, label from read_csv('{real}/msweb_vroots.csv') order by vroot::int").fetchall())
((everybody,),) = duckdb.sql("select count(distinct user) from visit").fetchall()


def audiences(table):
    return Counter(dict(duckdb.sql(f"select vroot::text, count(distinct user) from {table} group by 1").fetchall()))


class Operator:
    """A data folder that has loaded the rows of a query under a list of sites."""

    def __init__(self, rows, sites):
        self.scratch = tempfile.TemporaryDirectory()
        self.live, self.loaded = (Path(self.scratch.name) / it for it in ["live", "loaded"])
        self.live.mkdir()
        self.run("init", "data", "--fixed-prices")
        mapping = self.live / "data/mapping"
        (mapping / "msweb.toml").write_text(MAPPING)
        (mapping / "msweb_vroots.csv").write_text("vroot,label\n" + "".join(f"{it},\n" for it in sites))
        duckdb.sql(rows).write_csv(str(self.live / "msweb_visits.csv"))
        self.run("--config", "data/quorate.toml", "ingest", "msweb_visits.csv")
        self.live.rename(self.loaded)

    def run(self, *arguments):
        keys = {**os.environ, "XDG_STATE_HOME": str(self.live / "keys")}
        done = subprocess.run([program, *arguments], cwd=self.live, env=keys, capture_output=True, text=True)
        if done.returncode:
            sys.exit(done.stderr)

    def release(self, product, text):
        """The rows of the tables and of the metrics, and the manifest."""
        shutil.rmtree(self.live, ignore_errors=True)
        shutil.copytree(self.loaded, self.live)
        policy = self.live / "data/policy"
        head = (policy / "policy.toml").read_text().split("\n[products]")[0]
        (policy / "policy.toml").write_text(f'{head}\n[products]\n{product} = "{product}.toml"\n')
        (policy / f"{product}.toml").write_text(text)
        self.run("--config", "data/quorate.toml", "release", "run", product, "--period", "1998-02")
        (manifest,) = (self.live / "data/releases").glob("*/manifest.json")
        files = [manifest.with_name(it) for it in ["data.csv", "metrics.csv"]]
        tables = [list(csv.DictReader(it.read_text().splitlines())) if it.exists() else [] for it in files]
        return *tables, json.loads(manifest.read_text())

    def draws(self, count):
        """For each draw: the published sites with their figures, and the measured bound."""
        for _ in range(count):
            rows, _, manifest = self.release("web_audience", AUDIENCE)
            shown = {it["site"]: figure(it, "people") for it in rows if it["level"] == "site"}
            yield {site: it for site, it in shown.items() if it}, manifest["quality"][0]["limit"]


def figure(row, name):
    values = [row[name + it] for it in ["", "_lo", "_hi"]]
    return None if values[0] in ("", "[c]", "[x]") else tuple(map(float, values))


def table(title, header, rows):
    print(f"\n### {title}\n\n| {' | '.join(header)} |\n|{'---|' * len(header)}")
    for row in rows:
        print(f"| {' | '.join(f'{it:,}' if isinstance(it, int) else it for it in row)} |")


def score(found):
    """Of (truth, figure or None): the share published, the share held, the median error and the median bias."""
    shown = [(true, *it) for true, it in found if it]
    if not shown:
        return ["0 %", "", "", ""]
    held = mean(lo <= true <= hi for true, _, lo, hi in shown)
    errors = [value / true - 1 for true, value, _, _ in shown]
    return [f"{100 * it:.1f} %" for it in [len(shown) / len(found), held, median(map(abs, errors)), median(errors)]]


def by_size(title, names, truth, draws):
    rows = []
    for low, high in SIZES:
        own = [it for it in names if low <= truth[it] <= high]
        size = f"{low:,} or more" if high == 10**9 else f"{low:,} to {high:,}" if high else "0"
        if own:
            rows.append([size, len(own), *score([(truth[it], draw.get(it)) for it in own for draw, _ in draws])])
    limits = sorted(it for _, it in draws)
    table(f"{title}: {len(draws)} draws, L from {limits[0]} to {limits[-1]}", ["true audience", "how many", *SCORE], rows)


def shown(it):
    return f"{it[0]:,.0f} ({it[1]:,.0f} to {it[2]:,.0f})" if it else "[c]"


SCORE = ["published", "interval holds", "median error", "median bias"]
sites, pairs = audiences("visit"), audiences("pair")
plain = Operator("from visit", labels)
of_sites = list(plain.draws(DRAWS))
by_size("Every site", labels, sites, of_sites)

all_pairs = [f"{a}+{b}" for a, b in combinations(labels, 2)]
by_size("Every pair, as a site of its own", all_pairs, pairs, list(Operator("from pair", all_pairs).draws(DRAWS // 4)))

left, found, releases, of_pairs = [it.split("+") for it, people in pairs.most_common() if people >= 200], {}, 0, []
while left:
    lists = []
    for pair in left:
        if len(lists) < 12 and not set(pair) & {it for own in lists for it in own}:
            lists.append(pair)
    left, releases = [it for it in left if it not in lists], releases + 1
    text = OVERLAP + "".join(f'"{a}+{b}" = ["{a}", "{b}"]\n' for a, b in lists)
    metrics = {(it["metric"], it["member"], it["other"]): figure(it, "value") for it in plain.release("web_overlap", text)[1]}
    for a, b in lists:
        both = pairs[f"{a}+{b}"]
        truth = {
            "duplication": both,
            "duplication_share": both / sites[a],
            "cross_visiting_index": 100 * both / sites[a] / (sites[b] / everybody),
            "net_reach": sites[a] + sites[b] - both,
            "exclusive": sites[a] - both,
            "incremental": sites[b] - both,
        }
        for name, true in truth.items():
            found.setdefault(name, []).append((true, metrics[name, a, b]))
        of_pairs.append([labels[a], labels[b], both, shown(metrics["duplication", a, b])])
title = f"The {len(of_pairs)} pairs of 200 people or more, with `web_overlap`: {releases} releases"
table(title, ["metric", *SCORE], [[f"`{name}`", *score(it)] for name, it in found.items()])

thousand = [*labels, *(f"x{it}" for it in range(1000 - len(labels)))]
ordinary = "select user, vroot::text as vroot from visit"
rows = []
for name, query in [("without", ordinary), ("with", f"{ordinary} union all select 0, unnest({thousand})")]:
    draws = list(Operator(query, thousand).draws(DRAWS))
    large = [it for it in labels if sites[it] >= 500]
    errors = [mean(draw[it][0] - sites[it] for it in large if it in draw) for draw, _ in draws]
    width = mean((it[2] - it[1]) / 2 for draw, _ in draws for site, it in draw.items() if site in large)
    limits = sorted(it for _, it in draws)
    rows.append([
        name,
        f"{median(limits):.0f} ({limits[0]} to {limits[-1]})",
        f"{mean(len(it) for it, _ in draws):.1f}",
        f"{mean(errors):+.1f} ± {1.96 * stdev(errors) / DRAWS**0.5:.1f}",
        f"{width:.1f}",
        sum(site not in labels for draw, _ in draws for site in draw),
    ])
header = ["the person", "L", "sites published", "mean error from 500 people on", "half of the interval", "own sites published"]
table(f"A person with a thousand sites: {DRAWS} draws each", header, rows)

rows = []
for site in sorted((it for it in labels if sites[it] >= 50), key=lambda it: -sites[it]):
    own = [draw[site] for draw, _ in of_sites if site in draw]
    rows.append([labels[site], sites[site], shown(of_sites[0][0].get(site)), len(own), sum(it[1] <= sites[site] <= it[2] for it in own)])
table("Each site of 50 people or more", ["site", "true", "first draw", f"published, of {DRAWS}", "interval held"], rows)
table("The 20 largest pairs", ["site", "and site", "true", "`duplication`"], sorted(of_pairs, key=lambda it: -it[2])[:20])
