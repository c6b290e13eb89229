"""The processor time of statements that cost no budget, on each protocol.

    python statements.py QUORATE [--beside OTHER] [--long-ledger PROGRAM]

Each program serves a town of its own. A time includes the server's workers and its private PostgreSQL. "New text" is a
statement that the server has not seen before. "First steps" are a new user's connection, and the first reads of a few
tables, before any is copied. PROGRAM is the example `long_ledger`, which makes 10,000 ledger entries.
Needs psycopg, adbc-driver-flightsql and pyarrow.
"""

import argparse
import http.client
import json
import os
import re
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import count, cycle, islice, repeat
from pathlib import Path
from tempfile import TemporaryDirectory

import adbc_driver_flightsql.dbapi as flight
import psycopg
from record import record

POSTGRES, HTTP, FLIGHT = 21480, 21481, 21482
ADDRESS = f"host=127.0.0.1 port={POSTGRES} dbname=protected user=lab options=-cquorate.purpose=study"
REPEATS = 50
# The kernel counts in hundredths of a second, so a quick statement is sent until it has taken this long.
MEASURED_MS = 500
# So many reads of a small table come from the releases' files, or make its copy.
FIRST_READS = 4
FIRST_TABLES = ["residents", "presence", "web_audience", "web_usage", "visitors", "trips"]
STATEMENTS = {
    "a stored answer": "SELECT gender, COUNT(*) FROM subscriber WHERE age_band <> '75+' GROUP BY 1",
    "a refusal": "SELECT subscriber_id FROM subscriber",
    "a released row": "SELECT people FROM released.residents LIMIT 1",
}
IsAnswered = Callable[[str], bool]


def prepare(program: Path, folder: Path, long_ledger: Path | None) -> tuple[str, str]:
    """Loads and releases a town; returns the password and a token of its analyst."""

    def run(words: str, *more: str) -> str:
        command = [str(program), "--config", "data/quorate.toml", *words.split(), *more]
        return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=True).stdout

    run("init data")
    policy = folder / "data/policy/policy.toml"
    policy.write_text(re.sub("(?m)^coverage = .*", 'coverage = ["HX"]', policy.read_text()))
    run("simulate --dir town --first-day 2026-11-02 --origin HX --days 1 --subscribers 20000")
    run("ingest town/raw")
    run("release run --all --partial --period 2026-11")
    if long_ledger:
        run("query", "SELECT COUNT(*) FROM subscriber WHERE age_band IN ('25-34', '35-44')")
        subprocess.run([long_ledger, folder / "data", "10000"], check=True)
    said = run("partner add lab --kind research --purpose study --products all --from 2026-10 --questions 1")
    return re.findall(r"(?m)^password\s+(\S+)", said)[0], run("token add lab --questions").split()[-1]


@contextmanager
def served(program: Path, folder: Path) -> Iterator[int]:
    """The process id of a server that answers."""
    ports = f"--postgres 127.0.0.1:{POSTGRES} --http 127.0.0.1:{HTTP} --flight 127.0.0.1:{FLIGHT}"
    log = folder / "log"
    with log.open("w") as out:
        server = subprocess.Popen([program, "serve", *ports.split()], cwd=folder / "data", stdout=out, stderr=out)
    try:
        while server.poll() is None and "answering" not in log.read_text():
            time.sleep(0.2)
        yield server.pid
    finally:
        server.terminate()
        server.wait()


def processor_ms(process: int) -> float:
    """Of a process and all below it, ended ones too."""
    try:
        fields = Path(f"/proc/{process}/stat").read_text().rsplit(")")[-1].split()
        children = " ".join(file.read_text() for file in Path(f"/proc/{process}/task").glob("*/children"))
    except OSError:
        return 0
    own = 1000 * sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")
    return own + sum(processor_ms(int(child)) for child in children.split())


@contextmanager
def clients(password: str, token: str) -> Iterator[dict[str, IsAnswered]]:
    header = "adbc.flight.sql.rpc.call_header."
    options = {"username": "lab", "password": password, header + "database": "protected"}
    options[header + "purpose"] = "study"

    def over_postgresql(sql: str) -> bool:
        try:
            return bool(postgresql.execute(sql.encode()).fetchall())
        except psycopg.Error:
            return False

    def over_http(sql: str) -> bool:
        connection = http.client.HTTPConnection("127.0.0.1", HTTP)
        body = json.dumps({"sql": sql, "database": "protected", "purpose": "study"})
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        connection.request("POST", "/v1/query", body, headers)
        return "rows" in json.load(connection.getresponse())

    def over_flight(sql: str) -> bool:
        with arrow.cursor() as cursor:
            try:
                cursor.execute(sql)
                return bool(cursor.fetchall())
            except flight.Error:
                return False

    with (
        psycopg.connect(ADDRESS, password=password, autocommit=True, prepare_threshold=None) as postgresql,
        flight.connect(f"grpc://127.0.0.1:{FLIGHT}", db_kwargs=options, autocommit=True) as arrow,
    ):
        yield {"PostgreSQL": over_postgresql, "HTTP": over_http, "Flight SQL": over_flight}


def mean_ms(server: int, is_answered: IsAnswered, texts: Iterator[str], is_refused: bool) -> float:
    before, sent = processor_ms(server), 0
    while not sent or processor_ms(server) - before < MEASURED_MS:
        for text in islice(texts, REPEATS):
            if is_answered(text) == is_refused:
                raise SystemExit(f"{text} had the wrong outcome")
        sent += REPEATS
    return round((processor_ms(server) - before) / sent, 2)


def first_steps(server: int, password: str) -> dict[str, float]:
    """With the driver's defaults: one transaction that stays open, and a statement is prepared once it repeats."""
    started = settled_ms(server)
    with psycopg.connect(ADDRESS, password=password) as session:

        def is_answered(sql: str) -> bool:
            return bool(session.execute(sql.encode()).fetchall())

        is_answered("SELECT 1")
        connected = settled_ms(server)
        reads = [f"SELECT people FROM released.{table} LIMIT 1" for table in FIRST_TABLES] * FIRST_READS
        for sql in reads:
            is_answered(sql)
        first_read = (processor_ms(server) - connected) / len(reads)
        later_read = mean_ms(server, is_answered, cycle(reads), is_refused=False)
    return {"connection": round(connected - started), "first read": round(first_read, 1), "later read": later_read}


def settled_ms(server: int) -> float:
    """The processor time once the server is idle: it starts a spare PostgreSQL behind each new user."""
    before, now = -1.0, processor_ms(server)
    while now != before:
        time.sleep(0.5)
        before, now = now, processor_ms(server)
    return now


def measure(server: int, protocols: dict[str, IsAnswered]) -> Iterator[dict[str, object]]:
    numbers = count()
    # A server trusts its listing of the stored answers once that folder has stood still for two seconds.
    for _ in range(FIRST_READS):
        protocols["PostgreSQL"](STATEMENTS["a stored answer"])
    time.sleep(3)
    for name, sql in STATEMENTS.items():
        for protocol, is_answered in protocols.items():
            for _ in range(FIRST_READS):
                is_answered(sql)
            new_texts = map(sql.replace(" FROM", " AS n{} FROM").format, numbers)
            kinds: dict[str, Iterator[str]] = {"repeated": repeat(sql), "new text": new_texts}
            times = {kind: mean_ms(server, is_answered, texts, name == "a refusal") for kind, texts in kinds.items()}
            yield {"statement": name, "protocol": protocol, **times}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("quorate", type=Path)
    parser.add_argument("--beside", type=Path)
    parser.add_argument("--long-ledger", type=Path)
    given = parser.parse_args()
    programs = {"quorate": given.quorate, "other": given.beside}
    found: dict[str, object] = {}
    for who, program in ((who, it.resolve()) for who, it in programs.items() if it):
        with TemporaryDirectory() as name:
            folder = Path(name)
            os.environ["XDG_STATE_HOME"] = str(folder / "state")
            password, token = prepare(program, folder, given.long_ledger)
            with served(program, folder) as server:
                found[f"first steps of {who}"] = first_steps(server, password)
            with served(program, folder) as server, clients(password, token) as protocols:
                found[who] = list(measure(server, protocols))
    record("statements.py QUORATE" + " --long-ledger PROGRAM" * bool(given.long_ledger), found)


if __name__ == "__main__":
    main()
