#!/usr/bin/env bash
# Runs the console blocks of the page $2, and holds each command's output against the lines that the page shows below it.
#   whole: as root, on a machine that may be thrown away. `$` commands run as the user quorate, `#` commands as root.
#   part:  as anybody, below the current folder. Only `$` commands run, and the program stands in for its unit.
set -euo pipefail
mode=$1 page=$2
state=$(mktemp)
said=$(mktemp)
trap 'rm -f "$state" "$said"' EXIT
# A shell that keeps its folder and its exported variables from one command to the next.
shell=(bash -e -o pipefail -c 'source "$0"; eval "$1"; { export -p; printf "cd %q\n" "$PWD"; } > "$0"' "$state")

whole() {
    case $1 in
    '# apt-get purge'*) sandbox && bash -ec "${1:2}" && removed ;;
    '#'*) bash -e -o pipefail -c "${1:2}" ;;
    *) chown quorate "$state" && (cd / && runuser -u quorate -- "${shell[@]}" "${1:2}") ;;
    esac
}

part() {
    local line=${1:2}
    line=${line//\/var\//$PWD/var/}
    line=${line//\/srv\//$PWD/srv/}
    case $1 in
    '# systemctl start quorate-run.service') "${shell[@]}" 'quorate run' ;;
    '# install -d'*) eval "${line/-o quorate -g quorate/}" && mkdir -p var/lib/quorate ;;
    '#'*) is_skipped=yes ;;
    *) "${shell[@]}" "$line" ;;
    esac
}

# The sandbox is tight, and the server can still start both kinds of process that compute statements.
sandbox() {
    for unit in quorate-{serve,run,scheduler,worker}.service; do
        systemd-analyze verify --man=no "$unit" &&
            systemd-analyze security --offline=true --threshold=24 "$unit" | sed -n 's/.*Overall \(.*[0-9]\) .*/walk: \1/p' || return
    done
    ask() {
        systemctl restart quorate-serve.service && timeout 60 sh -c 'until pg_isready -qh 127.0.0.1 -p 5433; do sleep 1; done' &&
            PGPASSWORD=$(cat /var/lib/quorate/password) psql -XAth 127.0.0.1 -p 5433 -U ada -d 'dbname=protected options=-cquorate.purpose=transport' \
                -c 'SELECT gender, COUNT(*) FROM subscriber GROUP BY 1' -c "\\! grep -laE '$1' /proc/[0-9]*/cmdline > /run/found" | grep '^F|' &&
            grep -q '^Seccomp:.2' "$(sed -n '1s/cmdline/status/p' /run/found)"
    }
    ask '^/usr/lib/postgresql/[0-9]+/bin/postgres' || return
    echo 'SERVE_OPTIONS="--postgres 127.0.0.1:5433 --postgres-programs off"' > /etc/default/quorate-secrets
    ask '^/proc/self/exe.compute' || return
    rm /etc/default/quorate-secrets
    echo "walk: a private PostgreSQL and a worker answer inside the sandbox"
}

# Only data and keys are left, and nothing runs.
removed() {
    [ -z "$(find /etc /usr /lib/ -xdev -iname '*quorate*' ! -path '/etc/postgresql-common/*')" ] &&
        ! systemctl is-active --quiet quorate-serve.service quorate-run.timer &&
        [ -s /var/lib/quorate/data/ledger/entries.log ] && echo "walk: the removal leaves only data and keys"
}

commands=0
while IFS= read -r line <&3; do
    if [[ $line == '$ '* || $line == '# '* ]]; then
        echo "$line"
        is_skipped=
        "$mode" "$line" > "$said" 2>&1 || { cat "$said"; [ "$mode" = part ] || journalctl -n 40 -u 'quorate*' --no-pager; exit 1; }
        cat "$said"
        [ -n "$is_skipped" ] || commands=$((commands + 1))
    elif [ -z "$is_skipped" ] && ! grep -qF -- "$line" "$said"; then
        echo "the page shows \`$line\`, and the command did not print it"
        exit 1
    fi
done 3< <(sed -n '/^```console$/,/^```$/{/^```/!p}' "$page")
echo "walk: $commands commands of the page work"
