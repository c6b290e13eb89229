#!/usr/bin/env bash
# What weights would give a first release of presence (decision 31). Usage: first-month.sh QUORATE AREA SIMS
#
# January and October 2026 begin on the same weekday and have the same people. A release of January stands in for totals that
# are measured first: October is released without it, after one for a tenth of rho, and after a whole one that costs nothing.
set -euo pipefail
quorate=$(realpath "$1")
cd "$(mktemp -d)"
trap 'rm -rf "$PWD"' EXIT
export XDG_STATE_HOME="$PWD/state"
run() { "$quorate" --config now/data/quorate.toml "$@" >/dev/null 2>>log || { cat log; exit 1; }; }
price() { sed -i -E "s/rho = \"[0-9.]+\", average_day_rho = \"[0-9.]+\"/rho = \"$1\", average_day_rho = \"$2\"/" now/data/policy/presence.toml; }

mkdir now
run init now/data
sed -i 's|^# keys_dir = .*|keys_dir = "../keys"|' now/data/quorate.toml
for month in 01 10; do
    run simulate --dir "$month" --origin "$2" --subscribers "$3" --days 4 --pages 1 --first-day "2026-$month-01"
    run ingest "$month/raw"
done
mv now loaded

# A name, the table's two prices in January (none: no release), and in October.
while read -r name first_people first_day people day; do
    for _ in 1 2 3; do
        rm -rf now && cp -a loaded now
        if [ "$first_people" != none ]; then
            price "$first_people" "$first_day"
            run release run presence --period 2026-01
        fi
        price "$people" "$day"
        run release run presence --period 2026-10
        python3 - "$name" now/data/releases/presence-2026-10-*/data.csv <<'PYTHON'
import csv, statistics, sys
shown = [row for row in csv.DictReader(open(sys.argv[2])) if row["people"].isdigit()]
half = statistics.median((int(row["people_hi"]) - int(row["people_lo"])) / 2 for row in shown)
print(f"{sys.argv[1]}: {len(shown)} cells published, median half-width {half:.0f}")
PYTHON
    done
done <<'CASES'
no-weights none none 0.0053 0.0057
a-tenth-first 0.00109 0.00001 0.00477 0.00513
a-whole-release-free 0.0053 0.0057 0.0053 0.0057
CASES
