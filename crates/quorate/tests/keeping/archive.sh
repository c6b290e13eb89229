#!/usr/bin/env bash
# Has a released program write a small data folder of simulated people, with every default product, some questions and
# what it printed for them. usage: archive.sh PROGRAM ARCHIVE.tar.xz
set -euo pipefail
quorate=$(realpath "$1")
archive=$(realpath "$2")
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

"$quorate" simulate --dir operator --subscribers 2500 --days 2 --origin HX --seed 7
"$quorate" init data --keys keys
cd data
sed -i 's|^keys_dir = .*|keys_dir = "../keys"|' quorate.toml
sed -i 's|^coverage = \[\]|coverage = ["HX"]|' policy/policy.toml
"$quorate" ingest ../operator/raw
"$quorate" release run --all --period 2026-10

people='COUNT(DISTINCT subscriber_id) AS n'
number=0
for sql in \
    "SELECT gender, $people FROM subscriber GROUP BY 1 ORDER BY 1" \
    "SELECT category, $people FROM visit WHERE day = '2026-10-01' GROUP BY 1 ORDER BY 1" \
    "SELECT area, $people FROM presence GROUP BY 1 ORDER BY 1" \
    "SELECT area, $people FROM stay GROUP BY 1 ORDER BY 1" \
    "SELECT $people FROM subscriber WHERE subscriber_id IN (SELECT subscriber_id FROM visit WHERE site = 'google.com')" \
    "SELECT level, people FROM released.residents WHERE people > 500 ORDER BY 1, 2"; do
    number=$((number + 1))
    echo "$sql" > "../q$number.sql"
    "$quorate" query --csv "$sql" > "../q$number.csv"
    "$quorate" query --json "$sql" > "../q$number.json"
done

cd ..
# The releases' pages have most of their bytes in common, which xz finds and gzip does not.
tar --sort=name --owner=0 --group=0 -cJf "$archive" data keys q*
