# Runs the functions `demo`, `install` and `attack`, which hold the commands of the manuals, in the project's folder.

# Build scripts watch what cargo tells a test: with it, everything would be compiled again.
unset RUSTC_WORKSPACE_WRAPPER "${!CARGO_PKG_@}" "${!CARGO_MANIFEST_@}"
export CARGO_INSTALL_ROOT=$PWD
PATH=$PWD/bin:$PATH
cd "$PROJECT"
# Somebody else's demo is not removed.
test ! -e quorate-demo
trap 'rm -rf quorate-demo' EXIT

exec 3< <(demo 2>&1)
server=$!
while read -r line <&3 && ! [[ $line =~ (http://127[0-9.:]+) ]]; do echo "$line"; done
curl --fail --silent --show-error --location --noproxy '*' "${BASH_REMATCH[1]}" | grep -c 'action="/demo/enter"'
kill "$server"
cat <&3

install
cargo install --locked --path crates/twin
for program in quorate quorate-twin quorate-verify; do "$CARGO_INSTALL_ROOT/bin/$program" --version; done
attack
