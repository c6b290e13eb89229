# What a reader of the manuals does between their commands: edits files, types passwords, keeps a server running.

# README has left the reader in its data folder.
home=$(dirname "$PWD")
trap 'stop' EXIT

# Provides what the page $1 assumes.
before() {
    case $1 in
    docs/serving.md)
        quorate release run presence --period 2026-10
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost -keyout key.pem -out cert.pem
        ;;
    docs/clients.md) quorate serve ;;
    docs/configuration.md)
        stop
        ID=$(sed -n '2s/,.*//p' ../town/raw/customers.csv)
        echo "$ID" > ids.txt
        ;;
    docs/register.md) ln -s "$(ls -d releases/residents-* | sed -n 1p)" RELEASE ;;
    docs/audit.md)
        stop
        rm RELEASE
        cp -a ../data ../backup
        cp ledger/checkpoint checkpoint-of-last-month
        quorate query "SELECT COUNT(*) FROM subscriber"
        cp -r ledger COPY
        ;;
    docs/policy.md)
        cd "$home"
        rm password-*
        quorate init catalogue
        quorate init new --fixed-prices
        cd new
        quorate ingest ../town/raw/customers.csv --period 2026-10
        sed -i 's/^# people = .*/people = 300_000/' policy/policy.toml
        sed -n '/^\[\[want/,/^```/p' "$PROJECT/docs/policy.md" | grep -v '^```' > wants.toml
        ;;
    docs/nightly.md)
        # The run reads the clock, so its day must be a recent one.
        cd "$home"
        quorate simulate --dir recent --subscribers 1000 --days 1 --first-day "$(TZ=Europe/London date -d yesterday +%F)"
        quorate init nightly
        cd nightly
        printf '[run]\nsources = ["../recent/raw"]\n' >> quorate.toml
        ;;
    esac
}

quorate() {
    echo "\$ quorate $*" >&2
    case $* in
    init*)
        command quorate "$@"
        sed -i 's/^coverage = .*/coverage = ["BL"]/' "$2/policy/policy.toml"
        ;;
    # The rest of that page is about fixed prices.
    "policy shares" | "policy add"* | "policy remove"*) command quorate --config "$home/catalogue/quorate.toml" "$@" ;;
    "register cosign"*) command quorate "${@/127.0.0.1:7380/$http}" ;;
    serve*) serve "$@" ;;
    # Attacks take minutes, and run in `builder.sh`: here their arguments are checked.
    lab*) command quorate "$@" --help > /dev/null ;;
    # Two pages add the same user.
    "user add"*) [ -e "$home/password-$3" ] || typed "$*" | command quorate "$@" --json | field password > "$home/password-$3" ;;
    "release propose"*) command quorate "$@" --json | field id > "$home/proposal" ;;
    "release run"*) command quorate "$@" && if [ -e "$home/proposal" ]; then basename held/* > "$home/proposal"; fi ;;
    "ledger resume"*)
        cd "$home" && rm -r data && mv backup data && cd data
        command quorate "$@"
        ;;
    *--by*) typed "$*" | command quorate "$@" ;;
    *) command quorate "$@" ;;
    esac
}

# The password of the officer whom the command $1 names, if any.
typed() { if [[ $1 =~ --by\ ([a-z]+) ]]; then cat "$home/password-${BASH_REMATCH[1]}"; fi; }

field() { grep -o "\"$1\": *\"[^\"]*" | sed -n '1s/.*"//p'; }

last_id() { cat "$home/proposal" 2> /dev/null || basename releases/residents-*; }

# Serves in the background, on free ports of loopback.
serve() {
    stop
    [ $# -gt 1 ] || set -- serve --postgres 127.0.0.1:0 --flight 127.0.0.1:0 --http 127.0.0.1:0
    exec 3< <(exec quorate "${@/0.0.0.0:5432/127.0.0.1:0}" 2>&1)
    server=$!
    while read -r line <&3; do
        echo "$line" >&2
        if [[ $line =~ port=([0-9]+) ]]; then export PGPORT=${BASH_REMATCH[1]}; fi
        if [[ $line =~ http://([0-9.:]+) ]]; then http=${BASH_REMATCH[1]}; fi
        if [[ $line == answering* ]]; then return; fi
    done
    return 1
}

# The witness serves until the monitor runs, which reads the exported register from a plain web server.
quorate-witness() {
    case $1 in
    serve) listen quorate-witness "${@/127.0.0.1:7380/127.0.0.1:0}" ;;
    monitor)
        listen python3 -u -m http.server --bind 127.0.0.1 --directory public 0
        command quorate-witness monitor "http://$http" "${@:3}"
        ;;
    *) command quorate-witness "$@" ;;
    esac
}

# Starts a program in the background that prints its address first.
listen() {
    stop
    exec 3< <(exec "$@")
    server=$!
    read -r line <&3
    [[ $line =~ http://([0-9.:]+) ]] && http=${BASH_REMATCH[1]}
}

stop() {
    if [ -n "${server-}" ]; then kill "$server" && cat <&3 >&2; fi
    server=
}

psql() { PGPASSWORD=$(cat "$home/password-ada") command psql "$@" -Xc 'SELECT count(*) FROM figures.places'; }

curl() { command curl "$1" "$2:$(cat "$home/password-$2")" "${3/127.0.0.1:8080/$http}" "${@:4}" --fail-with-body --noproxy '*' -sS; }
