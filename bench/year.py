"""Serves a year of national releases to 20 partners, and prints times, memory and disk.

    python bench/year.py QUORATE YEAR FOLDER

YEAR is the program of `cargo build --example year`. FOLDER is filled at the first run, and takes about 1.5 GB.
The peer is the same PostgreSQL without Quorate's streams: each statement also runs on a plain copy of its table.
Needs Linux, PostgreSQL and psql. Everything stays on the loopback address.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
import threading
import time
import urllib.parse
import urllib.request
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from statistics import median

QUORATE, YEAR, FOLDER = (Path(it).resolve() for it in sys.argv[1:4])
PARTNERS = [f"partner{it}" for it in range(20)]
TODAY = datetime.now(UTC)
MONTHS = [
    f"{it // 12}-{it % 12 + 1:02}"
    for it in range(12 * TODAY.year + TODAY.month - 13, 12 * TODAY.year + TODAY.month - 1)
]
PAGES = [
    "/places",
    "/place?code=M1",
    "/place?lad=E08000003",
    "/site?domain=bbc.co.uk",
    "/flows",
    "/products/residents",
    "/products/daily_presence",
]
STATEMENTS = [
    ("residents__district", "SELECT period, people FROM {} WHERE district = 'M1'"),
    ("residents", f"SELECT count(*), sum(people) FROM {{}} WHERE period = '{MONTHS[-1]}' AND level = 'district'"),
    ("trips", "SELECT period, level, sum(people) FROM {} GROUP BY 1, 2 ORDER BY 1, 2"),
]


def quorate(words: str) -> str:
    command = [str(QUORATE), "--json", "--config", "data/quorate.toml", *words.split()]
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def fill() -> None:
    """Releases a small month with the tables of a national operator, and repeats them at full size."""
    quorate("init data")
    config, policy = Path("data/quorate.toml"), Path("data/policy/policy.toml")
    config.write_text("synthetic = true\n" + config.read_text())
    policy.write_text(policy.read_text().replace("# people =", "people ="))
    quorate(f"simulate --dir town --first-day {MONTHS[-1]}-26 --days 1 --subscribers 3000")
    quorate("ingest town/raw")
    listed = {it["product"] for it in json.loads(quorate("release list"))}
    # The others need an edited mapping, or own zones.
    products = {it for it in listed - {"inbound", "activity"} if not it.startswith("zone_")}
    # Once `residents` is out, the tables follow the true size.
    for product in sorted(products, key=lambda it: (it == "residents", it)):
        quorate(f"release run {product} --period {MONTHS[-1]}")
    subprocess.run([YEAR, "data", *MONTHS], check=True)
    passwords = {}
    for number, name in enumerate(PARTNERS):
        places = "--areas M,LS" if number % 4 == 3 else ""
        added = quorate(f"partner add {name} --kind research --purpose study --products all --from 2000-01 {places}")
        passwords[name] = json.loads(added)["password"]
    Path("passwords.json").write_text(json.dumps(passwords))


def seconds(work: Callable[[], object]) -> float:
    begun = time.monotonic()
    work()
    return time.monotonic() - begun


def memory_mb(process: str) -> float:
    """The proportional memory of a process and its descendants."""
    own = re.findall(r"^Pss: +(\d+)", Path(f"/proc/{process}/smaps_rollup").read_text(), re.MULTILINE)
    children = (child for it in Path(f"/proc/{process}/task").glob("*/children") for child in it.read_text().split())
    return int(own[0]) / 1e3 + sum(map(memory_mb, children))


class Server:
    """`quorate serve`, and its partners' clients."""

    def __init__(self) -> None:
        self.passwords: dict[str, str] = json.loads(Path("passwords.json").read_text())
        ports = ["--postgres", "127.0.0.1:0", "--flight", "off", "--http", "127.0.0.1:0"]
        begun, said = time.monotonic(), ""
        self.process = subprocess.Popen([str(QUORATE), "serve", *ports], cwd="data", stderr=subprocess.PIPE, text=True)
        lines = iter(self.process.stderr or ())
        while "answering" not in said:
            said += next(lines)
        threading.Thread(target=lambda: list(lines), daemon=True).start()
        self.port, self.address = re.findall(r"port=(\d+)", said)[0], re.findall(r"http://[\d.:]+", said)[0]
        print(f"ready after {time.monotonic() - begun:.1f} s")

    def psql(self, user: str, *statements: str) -> str:
        command = [
            "psql",
            "-XAtq",
            "-v",
            "ON_ERROR_STOP=1",
            f"host=127.0.0.1 port={self.port} dbname=quorate user={user}",
        ]
        command += [f"--command={it}" for it in statements]
        environment = {**os.environ, "PGPASSWORD": self.passwords[user]}
        return subprocess.run(command, env=environment, check=True, capture_output=True, text=True).stdout

    def connect(self, user: str) -> float:
        """Only a real PostgreSQL makes temporary tables."""
        return seconds(partial(self.psql, user, "CREATE TEMP TABLE mine (n int)"))

    def browse(self) -> None:
        browser = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor())

        def page(path: str, form: bytes | None = None) -> str:
            return str(browser.open(self.address + path, form).read().decode())

        token = re.findall(r'name="token" value="([^"]+)', page("/sign-in"))[0]
        login = {"name": PARTNERS[0], "password": self.passwords[PARTNERS[0]], "token": token}
        page("/sign-in", urllib.parse.urlencode(login).encode())
        for path in PAGES:
            print(
                f"page {path}: first {seconds(partial(page, path)):.2f} s, again {seconds(partial(page, path)):.2f} s"
            )

    def read(self) -> None:
        for table, statement in STATEMENTS:
            own, copy = statement.format(table), f"CREATE TEMP TABLE plain AS TABLE {table}"
            said = self.psql(PARTNERS[0], "\\timing on", own, own, copy, statement.format("plain"))
            first, again, _, plain = (float(it) for it in re.findall(r"Time: ([\d.]+)", said))
            print(f"{own}: first {first:.0f} ms, again {again:.0f} ms, on a plain copy {plain:.0f} ms")

    def weigh(self) -> None:
        folders = list(Path(tempfile.gettempdir()).glob(f"quorate-postgresql-{self.process.pid}-*"))
        disk = median(sum(it.stat().st_size for it in folder.rglob("*")) for folder in folders) / 1e6
        peak = int(re.findall(r"VmHWM:\s+(\d+)", Path(f"/proc/{self.process.pid}/status").read_text())[0]) / 1e3
        everything = memory_mb(str(self.process.pid))
        print(f"server: peak {peak:.0f} MB, {everything:.0f} MB with its processes; {disk:.0f} MB of disk a user")


def main() -> None:
    FOLDER.mkdir(exist_ok=True)
    os.chdir(FOLDER)
    os.environ["XDG_STATE_HOME"] = str(FOLDER / "state")
    if not Path("passwords.json").exists():
        fill()
    manifests = Path("data/releases").glob(f"*-{MONTHS[0]}-*/manifest.json")
    print(f"figures a month: {sum(json.loads(it.read_text())['cells_released'] for it in manifests)}")
    for at_once in (1, len(PARTNERS)):
        server = Server()
        try:
            with ThreadPoolExecutor(at_once) as clients:
                times = list(clients.map(server.connect, PARTNERS))
            print(f"first connection, {at_once} at a time: median {median(times):.2f} s, longest {max(times):.2f} s")
            if at_once == 1:
                server.browse()
                server.weigh()
                server.read()
            else:
                oldest = min(it.name.split("-")[1] for it in Path("data/releases").iterdir())
                subprocess.run([YEAR, "data", f"{int(oldest) - 1}-12"], check=True)
                print(f"connection after a further month: {server.connect(PARTNERS[0]):.2f} s")
        finally:
            server.process.terminate()
            server.process.wait()


if __name__ == "__main__":
    main()
