"""Releases the web products at the prices of 27 million customers, and scores the largest sites.

    python national_audiences.py QUORATE FOLDER

Noise does not depend on how many people there are, only on the price and on how many sites one person uses. So 500,000
people stand in for the nation: the site of rank r has its audience of 12 million / r, but at most half of them.
The larger sites therefore score worse than they would. Sites past rank 600 keep a third of that, as a long tail.
It takes three processor minutes. Needs numpy, pandas and pyarrow.
"""

import os
import subprocess
import sys
from io import StringIO
from pathlib import Path

import numpy as np
import pandas as pd

PEOPLE, DAYS, LARGEST, PAIRED = 500_000, 4, 300, 50
AGES = {"18-24": 21, "25-34": 30, "35-44": 40, "45-54": 50, "55-64": 60, "65-74": 70, "75+": 80}
AGE_SHARES = [0.13, 0.2, 0.19, 0.17, 0.16, 0.1, 0.05]
# One in each region of Great Britain.
SECTORS = ["B13 8", "BN1 1", "BS5 6", "CB1 1", "CF14 1", "E17 3", "G41 1", "LS6 1", "M20 1", "NE3 1", "NG7 1"]
FIRST_DAY = pd.Timestamp("2026-11-02")


def quorate(*words: str) -> str:
    environment = os.environ | {"XDG_STATE_HOME": str(Path("state").resolve())}
    command = [str(program), "--config", "data/quorate.toml", *words]
    return subprocess.run(command, env=environment, check=True, stdout=subprocess.PIPE, text=True).stdout


def deliver(sites: list[str]) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Writes a month's use as one page view for each person and site; returns the people and these uses."""
    rng = np.random.default_rng(1)
    age, is_woman = rng.choice(len(AGES), PEOPLE, p=AGE_SHARES), rng.random(PEOPLE) < 0.5
    activity, readers = rng.gamma(8, size=PEOPLE), []
    for rank in range(1, len(sites) + 1):
        liking = activity * np.exp(rng.normal(0, 0.4) * is_woman + rng.normal(0, 0.15) * age)
        audience = min(PEOPLE / 2, 12e6 / rank / (3 if rank > 600 else 1))
        readers.append(np.flatnonzero(rng.random(PEOPLE) < audience * liking / liking.sum()).astype(np.int32))
    site = np.repeat(np.arange(len(sites), dtype=np.int16), [len(some) for some in readers])
    # People spend hours at the five largest sites, and minutes at the others.
    seconds = np.minimum(rng.lognormal(np.where(site < 5, 8, 6), 1), 20_000).astype(np.int32) + 1
    uses = pd.DataFrame({"person": np.concatenate(readers), "site": site, "seconds": seconds})
    Path("raw/web").mkdir(parents=True)
    for day in range(DAYS):
        today = uses[uses.site % DAYS == day]
        start = np.minimum(today.groupby("person").seconds.cumsum() - today.seconds, 86_399)
        log = {
            "subscriber_id": today.person + 1,
            "time": 1000 * (int(FIRST_DAY.timestamp()) + 86_400 * day + start.astype(np.int64)),
            "host": pd.Categorical.from_codes(today.site, pd.Index(sites)),
            "duration_s": today.seconds,
        }
        pd.DataFrame(log).to_parquet(f"raw/web/{day}.parquet", index=False)
    ids = 1 + np.arange(PEOPLE)
    people = pd.DataFrame({"subscriber_id": ids, "account_id": ids, "gender": np.where(is_woman, "F", "M")})
    people["birth_year"] = FIRST_DAY.year - np.array(list(AGES.values()))[age]
    people["postcode"] = rng.choice([f"{sector}AA" for sector in SECTORS], PEOPLE)
    alike = {"start_date": "2020-01-01", "end_date": "", "user_is_holder": True, "opt_out": False}
    people.assign(**alike, consent_vas=True, sim_role="phone").to_csv("raw/customers.csv", index=False)
    Path("raw/_SUCCESS").touch()
    return people.assign(group=len(AGES) * ~is_woman + age), uses


def published(product: str, table: str) -> pd.DataFrame:
    file = next(Path("data/releases").glob(f"{product}-*/data.csv"))
    rows = pd.read_csv(file, na_values=["[c]", "[x]"], low_memory=False)
    return rows[(rows.level == table) & rows.people.notna()]


def main() -> None:
    quorate("init", "data")
    policy, mapping = Path("data/policy/policy.toml"), Path("data/mapping/web.toml")
    policy.write_text(policy.read_text().replace("# people =", "people ="))
    mapping.write_text('log = "page_views"\n' + mapping.read_text())
    listed = pd.read_csv(StringIO(quorate("sites", "export")))
    # Their order is not that of the list's own weights, which the choice of pairs must not rely on.
    sites = list(listed.domain[~listed.sensitive].sample(frac=1, random_state=1))
    people, uses = deliver(sites)
    quorate("ingest", "raw", "--days", f"{FIRST_DAY:%F}..{FIRST_DAY + pd.Timedelta(days=DAYS - 1):%F}")
    for product in "web_audience", "web_usage", "web_profiles", "web_cross_visit":
        quorate("release", "run", product, "--period", f"{FIRST_DAY:%Y-%m}", "--partial")

    uses, largest = uses[uses.site < LARGEST], sites[:LARGEST]
    groups = 2 * len(AGES)
    true = np.bincount(groups * uses.site.astype(int) + people.group.values[uses.person]).reshape(LARGEST, groups)
    cells = published("web_audience", "site_gender_age").set_index(["site", "gender_plus", "age_band"]).people
    found = cells.reindex(pd.MultiIndex.from_product([largest, ["F+", "M+"], list(AGES)])).to_numpy()
    accurate = true * (abs(found.reshape(true.shape) - true) <= 0.1 * true)
    print(f"by gender and age, within ±10 %: {accurate.sum() / true.sum():.0%} of the audiences of {LARGEST} sites")
    for first in range(0, LARGEST, 50):
        ranks = slice(first, first + 50)
        print(f"  about {true[ranks].sum() / 50:,.0f} people: {accurate[ranks].sum() / true[ranks].sum():.0%}")
    minutes = published("web_usage", "site").set_index("site").minutes.reindex(largest)
    error = abs(minutes / (np.bincount(uses.site, uses.seconds) / 60) - 1)
    print(f"sites with minutes: {minutes.count()}, median error {error.median():.0%}")
    for table in "brand", "owner":
        print(f"{table}s: {len(published('web_profiles', table))}")
    for product, table in ("web_audience", "site_region"), ("web_profiles", "site_area"), ("web_audience", "site_age"):
        rows = published(product, table)
        rows = rows[rows.site.isin(largest)]
        print(f"{table}: {rows.site.nunique()} sites, {rows.people.sum() / true.sum():.0%} of their audiences")
    pairs = published("web_cross_visit", "pair")
    rank = {site: position for position, site in enumerate(sites)}
    used, paired = np.zeros((PEOPLE, 2 * PAIRED), np.float32), uses[uses.site < 2 * PAIRED]
    used[paired.person, paired.site] = 1
    error = abs(pairs.people / (used.T @ used)[pairs.site.map(rank), pairs.also_site.map(rank)] - 1)
    print(f"pairs: {len(pairs)} of {PAIRED**2}, {(error <= 0.1).mean():.0%} within ±10 %")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    program = Path(sys.argv[1]).resolve()
    Path(sys.argv[2]).mkdir()
    os.chdir(sys.argv[2])
    main()
