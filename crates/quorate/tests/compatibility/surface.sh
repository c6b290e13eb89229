#!/usr/bin/env bash
# Runs each command in a state in which it has something to show, and prints the command and its JSON, each ended by a
# zero byte. It starts in an unpacked archive of `older`. usage: surface.sh PROGRAM STORY
#
# A command's line is its name in the records of released versions: add lines, and change none.
set -euo pipefail
program=$1
export XDG_STATE_HOME=$PWD/state
cd data

quietly() { "$program" "$@" > /dev/null; }

# `@` stands for $id, which differs from run to run. The command reads $input.
json() {
    result=$("$program" --json "${@/#@/${id-}}" <<< "${input-}") || { echo "\`$*\` ended with $?" >&2; exit 1; }
    printf '%s\0%s\0' "$*" "$result"
}

# The first text with this key in the last result.
field() { sed -n "s/^ *\"$1\": \"\([^\"]*\)\".*/\1/p" <<< "$result" | sed -n 1p; }

as() { input="password of $1" json "${@:2}" --by "$1" --reason test; }

# So that no result depends on today's date.
keep_everything() {
    sed -i 's/^retention = .*/retention = { rows = 36500, stays = 36500, people = 36500, reports = 36500 }/' quorate.toml
}

# What was recorded of 684ce8d6, in its folder.
upgraded() {
    json upgrade
    json config check
    json vault show
    json quarantine list
    json release list
    json release inbox
    json release run --all --period 2026-10
    json release show presence-2026-10-c000003
    json user add ada --role engineer
    json user list
    for command in budget list key verify; do json ledger $command; done
    json register key
    json register list
    json keys list
    for command in check explain calendar; do json policy $command; done
    json doctor
    json status
    json trail
    json backup ../copy
    json init ../new
    printf '%s\0%s\0' 'release show none' "$("$program" --json release show none)"
}

# A new folder, from raw files to the end of their retention.
operated() {
    quietly upgrade
    # Stored releases have the same keys in every run; new ones lack a few, depending on their noise.
    json release run --all --period 2026-10
    json release validate --period 2026-10
    json simulate --dir ../operator --subscribers 2500 --days 2 --origin HX --seed 7 --varied --format csv
    json mapping infer ../operator/raw/customers.csv
    json init ../new --keys ../new-keys --preset wide
    cd ../new
    keep_everything
    sed -i 's/^coverage = \[\]/coverage = ["HX", "HD"]/' policy/policy.toml
    sed -i 's/^# type = /type = /; s/^# bytes = /bytes = /; s/^\[columns\]/keep_visitors = true\n&/' mapping/events.toml
    json ingest --plan ../operator/raw
    json ingest ../operator/raw
    id=$(field batch) json quarantine replay @ ../operator/raw
    json zones add town --circle 53.72,-1.86,4000 --snap
    json zones add spare --circle 53.64,-1.78,3000 --snap
    json zones list
    json zones remove spare
    json release plan --period 2026-10
    json release plan residents --period 2026-10
    json policy shares
    json policy remove trips --dry-run
    json policy add trips --importance 3 --dry-run
    json release run --all --period 2026-10
    json release validate --period 2026-10
    json release export residents-2026-10-c000001 --to ../export --licence none --licence-url https://example.org
    local sql='SELECT COUNT(DISTINCT subscriber_id) AS n FROM subscriber'
    json query --dry-run "$sql"
    json query "$sql"
    json ledger show c000001
    json ledger prove c000001
    json register export ../public
    json register disclose
    json register prove
    json text dpia
    local input
    input=$(sed -n '2s/,.*//p' ../operator/raw/customers.csv)
    for command in status export code object erase; do json subject $command; done
    id=$(field receipt)
    json subject seal
    json subject receipt @
    json subject requests
    json purge --dry-run --clock-is-right
    json keys destroy 2026-10 --early --yes --clock-is-right
    json keys rotate --clock-is-right
    # Which tables give way for so few people depends on noise and on the default importances. Here none does.
    quietly init ../whole --keys ../whole-keys --preset wide
    cd ../whole
    keep_everything
    sed -i 's/^coverage = \[\]/coverage = ["HX", "HD"]/' policy/policy.toml
    cp ../new/mapping/events.toml mapping
    sed -i '/^instead_of/d' policy/{activity,place_web,present_population,daily_presence,footfall,footfall_profiles}.toml
    # These two have their fine tables or their coarse ones, and the coarse ones were recorded.
    sed -i '1,/name = "data"/{/^product\|^purpose/!d}' policy/activity.toml
    sed -i '/^# A part of the day/,/district_day_segment/d' policy/daily_presence.toml
    local product
    for product in $(grep -l '^product = ' policy/*.toml); do
        sed -i -e '1i keep_tables = true' -e '/^keep_tables/d; s/, optional = true//' "$product"
    done
    quietly ingest ../operator/raw
    quietly zones add town --circle 53.72,-1.86,4000 --snap
    quietly release run --all --period 2026-10
}

# Officers, partners and mishaps, in the folder of deb6cd6b.
governed() {
    quietly upgrade
    input='password of ada' json user add ada --role officer --password-stdin
    for name in dan eve fay; do
        quietly user add $name --role officer --password-stdin --by ada <<< "password of ada"$'\n'"password of $name"
    done
    json release inbox
    json officer reject fay --reason test
    input='password of fay' json officer nominate fay --reason test
    as ada officer approve eve
    as dan officer approve eve
    as ada officer remove eve
    json officer list
    json partner add lab --kind research --purpose transport --products residents --licence none --licence-url https://example.org
    json agreement list
    json agreement check
    json token add lab
    json token list
    id=$(field id) json token revoke @
    for command in password disable enable; do json user $command lab; done
    as ada release withdraw residents-2026-10-c000001
    json release notices
    json freeze --reason test
    json release inbox
    as ada thaw
    as dan thaw
    sed -i 's/^approval = .*/approval = "officers"/' policy/policy.toml
    json policy diff
    json release inbox
    as ada policy approve
    as ada agreement approve lab
    json release propose residents --period 2026-10 --correct
    id=$(field id)
    as ada release approve @
    json release inbox
    as dan release approve @
    json release run residents --period 2026-10 --correct --reason test
    id=$(field id)
    json release inbox
    input='password of ada' json release review @ --by ada
    as ada release publish @
    rm -r releases/presence-2026-10-c000003
    json ledger lost presence-2026-10-c000003 --reason test
    json ledger list
    json register list
    json trail
    input='a passphrase for the test' json keys backup ../keys.age
    input='a passphrase for the test' json keys restore ../keys.age ../restored-keys
    quietly backup ../copy
    json restore ../copy --keys ../keys --check
    json restore ../copy ../restored --keys ../restored-keys --count-all --reason test
    rm ../keys/anchor
    json ledger resume --count-all --reason test
    json lab run --quick --attack averaging
    json demo --dir ../demo --subscribers 1000 --days 1 --months 1 --fixed-prices --no-serve
    # Noise may hide every figure of so small a town, which then has no distance from the truth.
    json demo --dir ../larger --subscribers 4000 --days 1 --months 1 --fixed-prices --no-serve
}

# Starts a server, which runs until the story ends, and waits for its first JSON.
servers=()
serving() {
    local said line
    exec {said}< <(exec "$program" --json "$@")
    servers+=($!)
    trap 'kill "${servers[@]}"' EXIT
    result=
    until [[ ${line-} == '}' ]]; do
        IFS= read -r -u "$said" line
        result+=$line$'\n'
    done
    printf '%s\0%s\0' "$*" "$result"
}

# Fixed prices, the nightly run and a witness, with a month that is long over.
unattended() {
    quietly simulate --dir ../operator --subscribers 1000 --days 1 --first-day 2026-01-01 --origin HX --pages 0
    quietly init ../new --keys ../new-keys --fixed-prices
    cd ../new
    sed -i 's/^coverage = \[\]/coverage = ["HX"]/' policy/policy.toml
    keep_everything
    printf '[run]\nsources = ["../operator"]\nrelease_from = "2026-01"\n' >> quorate.toml
    printf '[[want]]\ntable = "residents.sector"\nwithin = 100\n' > ../wants.toml
    json config check
    json run --plan
    quietly ingest ../operator/raw
    json policy menu residents --period 2026-01
    json policy fit ../wants.toml --nearest --period 2026-01
    json release acknowledge presence --period 2026-01 --reason test
    # A night that finds files overdue fails, and still has a result.
    printf '%s\0%s\0' run "$("$program" --json run)"
    json status
    quietly release run residents --period 2026-01
    "$program" register key > ../register.key
    json witness key ../witness --name witness.example.org
    field key > ../witness.key
    serving witness serve ../witness --log ../register.key --listen 127.0.0.1:0
    id=$(field url) json register cosign --witness ../witness.key @
    json register list
    quietly init ../drawn --keys ../drawn-keys
    cd ../drawn
    echo '{"type": "Feature", "properties": {"code": "A1"}, "geometry":
        {"type": "Polygon", "coordinates": [[[4, 50], [4.1, 50], [4.1, 50.1], [4, 50]]]}}' > ../zones.geojson
    json zones geography ../zones.geojson --sector code --country code:1
}

# A scheduler and a worker, in the folder of deb6cd6b.
clustered() {
    quietly upgrade
    for node in scheduler worker; do json cluster certificate $node ../$node.pem; done
    serving scheduler --certificate ../scheduler.pem --listen 127.0.0.1:0
    printf '[cluster]\nscheduler = "%s"\nstorage = "../shared"\n' "$(field listening)" >> quorate.toml
    local log line
    exec {log}< <(exec "$program" worker --certificate ../worker.pem --scheduler "$(field listening)" --threads 1 2>&1)
    servers+=($!)
    until [[ ${line-} == *'"connected"'* ]]; do read -r -u "$log" line; done
    json cluster sync
    json cluster check
    json cluster compare residents --period 2026-10
    json cluster revoke --yes
}

# Sensitive places, sites and an event, in the folder of 968d546e.
listed() {
    quietly upgrade
    json event --districts HX1,HX2,HX3 --day 2026-10-02 --ordinary-day 2026-10-01 --hours 19-22 --within 200
    json sensitive add 53.72,-1.86 --radius 100
    json sensitive list
    json sensitive remove 53.72,-1.86
    printf 'site,category,sensitive\nshop.example,Shopping,false\n' > ../sites.csv
    json sites add ../sites.csv
    for command in update list export; do json sites $command; done
    json upgrade --take-new --drop-prices
}

# Estimates, decisions on days, and the list of exclusions, in the folder of fc7147c7.
estimated() {
    quietly upgrade
    json estimate
    json estimate residents --place HX
    json estimate residents --place HX --against 2026-10
    json estimate present --place E08000033 --by daypart --period 2026-10-02 --against 2026-10-01
    json exclusions show
    json exclusions apply
    json agreement check
    json zones centres --towns 3
    printf '1,shop-example.co.uk\n' > ../ranking.txt
    json sites draft ../ranking.txt
    for decision in accept skip; do json days $decision 2026-10-02; done
    rm ../keys/exclusions
    as ada exclusions confirm
}

"$2"
