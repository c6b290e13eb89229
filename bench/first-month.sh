#!/usr/bin/env bash
# A first release of presence in one simulated area, without and with coarse totals (docs/design/contributions.md). Usage: first-month.sh QUORATE AREA SIMS
set -euo pipefail
quorate=$(realpath "$1")
cd "$(mktemp -d)"
trap 'rm -rf "$PWD"' EXIT
export XDG_STATE_HOME="$PWD/now/state"
run() { "$quorate" --config now/data/quorate.toml "$@" >/dev/null 2>>log || { cat log; exit 1; }; }

mkdir now
run init now/data --fixed-prices
run simulate --dir operator --origin "$2" --subscribers "$3" --days 4 --pages 1
run ingest operator/raw
mv now loaded

for coarse in false true; do
    for _ in 1 2 3; do
        rm -rf now && cp -a loaded now
        sed -i "s/^coarse_totals = .*/coarse_totals = $coarse/" now/data/policy/presence.toml
        run release run presence --period 2026-10
        python3 - "$coarse" now/data/releases/presence-2026-10-*/data.csv <<'PYTHON'
import csv, statistics, sys
shown = [row for row in csv.DictReader(open(sys.argv[2])) if row["people"].isdigit()]
half = statistics.median((int(row["people_hi"]) - int(row["people_lo"])) / 2 for row in shown)
print(f"coarse_totals = {sys.argv[1]}: {len(shown)} cells published, median half-width {half:.0f}")
PYTHON
    done
done
