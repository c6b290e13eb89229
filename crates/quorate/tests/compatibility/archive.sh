#!/usr/bin/env bash
# Has a released program write a small data folder of simulated people, with every default product, some questions and
# what it printed for them. usage: archive.sh PROGRAM ARCHIVE.tar.xz
#
# The folder has objectors of each kind, whose numbers are in `objectors/KIND.txt`; two officers, whose passwords are
# "password of NAME"; and a partner. Its customer file and opt-out list are in `lists`.
set -euo pipefail
quorate=$(realpath "$1")
archive=$(realpath "$2")
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

"$quorate" simulate --dir operator --subscribers 2500 --days 2 --origin HX --seed 7 --format csv
customers=operator/raw/customers.csv
mkdir objectors lists
# Sixty of each kind, from the adults who have an account to themselves and would be counted.
awk -F, '
    BEGIN { split("column list request erasure", kinds, " ") }
    NR == FNR { sims[$2]++; next }
    sims[$2] == 1 && $4 > 1900 && $4 < 2000 && /,,true,false,true,phone$/ && taken < 240 {
        print $1 > ("objectors/" kinds[taken++ % 4 + 1] ".txt")
    }' $customers $customers
awk -F, -v OFS=, 'NR == FNR { objects[$1]; next } $1 in objects { $10 = "true" } 1' \
    objectors/column.txt $customers > lists/customers.csv
cat operator/raw/opt_out.csv objectors/list.txt > lists/opt_out.csv
cp lists/* operator/raw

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
    # In so small a town, some questions are refused unless they state an accuracy.
    "$quorate" query "$sql" > /dev/null || "$quorate" query --within 200 "$sql" > /dev/null
    "$quorate" query --csv "$sql" > "../q$number.csv"
    "$quorate" query --json "$sql" > "../q$number.json"
done

# These come last, so the rows of those who object by request are still stored.
"$quorate" subject erase < ../objectors/erasure.txt > /dev/null
"$quorate" subject object < ../objectors/request.txt > /dev/null
"$quorate" user add ada --role officer --password-stdin <<< 'password of ada'
"$quorate" user add dan --role officer --password-stdin --by ada <<< $'password of ada\npassword of dan'
"$quorate" partner add buses --kind commercial --purpose transport --products residents,trips --questions 0.5 --expires 2999-12-31

cd ..
# The releases' pages have most of their bytes in common, which xz finds and gzip does not.
tar --sort=name --owner=0 --group=0 -cJf "$archive" data keys lists objectors q*
