"""W8: one and two workers of one core each, and a simulation of a hundred nodes from their unit costs (docs/cluster.md).

    python cluster.py measure QUORATE SCRATCH > w8.json    # about five minutes and 3 GB; QUORATE is the optimised program
    python cluster.py tables w8.json                       # its tables

The storage is a folder, so no network is measured. Scheduler and coordinator share the machine's cores with the workers.
"""

import heapq
import json
import os
import random
import resource
import shutil
import subprocess
import sys
import time
from datetime import datetime
from pathlib import Path
from statistics import median

SIMS, DAYS, EVENTS, RANGES, REPEATS = 600_000, 4, 12, 4, 3
PRODUCTS = "visitors", "catchment", "trips", "commuting", "mobility", "cross_visit", "present_population", "profiles"

# The assumptions of the simulation.
NODES, CORES = 100, 16
NODE_BYTES_A_SECOND = 1e9  # between a node and the storage, which itself has no limit
REQUEST = 0.03  # seconds for each request to the storage, in turn; a count makes five and one for every eight tables
SLOW_SHARE, SLOWNESS, PATIENCE = 0.02, 10, 30  # one task in fifty takes ten times as long
EVENTS_A_DAY, DAYS_A_MONTH = 450, 30


def measure(program, scratch):
    scratch.mkdir(parents=True)
    os.environ["XDG_STATE_HOME"] = str(scratch / "state")
    data, cores = scratch / "data", sorted(os.sched_getaffinity(0))

    def quorate(*arguments, cwd=data):
        return json.loads(subprocess.run([program, "--json", *map(str, arguments)], cwd=cwd, check=True, capture_output=True).stdout)

    def edit(file, old, new):
        assert old in (data / file).read_text()
        (data / file).write_text((data / file).read_text().replace(old, new))

    def timed(logs, *arguments):
        """A command's seconds and its own processor time, its result, and the tasks that were finished for it."""
        cpu = lambda: sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        used, began = cpu(), time.time()
        result = quorate(*arguments)
        run = {"seconds": time.time() - began, "coordinator_cpu": cpu() - used, "tasks": []}
        for line in (json.loads(it) for log in logs for it in log.read_text().splitlines()):
            end = datetime.fromisoformat(line["timestamp"]).timestamp() - began
            if "bytes" in line and end > 0:
                run["tasks"].append([line["work"], round(end, 3), line["milliseconds"] / 1e3, line["bytes"]])
        return run, result

    quorate("simulate", "--dir", "operator", "--subscribers", SIMS, "--days", DAYS, "--events", EVENTS, "--pages", 0, "--spread", "gb", cwd=scratch)
    quorate("init", "data", cwd=scratch)
    edit("quorate.toml", "rows = 92, stays = 40, people = 92", "rows = 36500, stays = 36500, people = 36500")
    edit("policy/policy.toml", "# people = ", "people = ")
    raw = scratch / "operator/raw"
    people = quorate("ingest", "--period", "2026-10", *raw.glob("*.*"))["people"]["new"]
    for role in "scheduler", "worker":
        quorate("cluster", "certificate", role, scratch / f"{role}.pem")
    shutil.copytree(data, scratch / "saved")
    load = "ingest", *sorted((raw / "events").glob("*.parquet"))
    alone, report = timed([], *load)
    result = {"sims": SIMS, "people": people, "days": DAYS, "rows": report["rows"]["events"]["read"], "cores": len(cores), "alone": alone["seconds"], "workers": {}}
    scheduler = subprocess.Popen([program, "scheduler", "--certificate", scratch / "scheduler.pem", "--listen", "127.0.0.1:0"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
    nodes, logs, address = [scheduler], [], scheduler.stdout.readline().split()[-1]
    try:
        for workers in 1, 2:
            logs.append(scratch / f"worker-{workers}.log")
            nodes.append(subprocess.Popen([program, "worker", "--threads", "1", "--certificate", scratch / "worker.pem", "--scheduler", address], stderr=logs[-1].open("w")))
            for folder in data, scratch / "shared":
                shutil.rmtree(folder, ignore_errors=True)
            shutil.copytree(scratch / "saved", data)
            with (data / "quorate.toml").open("a") as settings:
                settings.write(f'\n[cluster]\nscheduler = "{address}"\nstorage = "../shared"\nrange = {-(-people // RANGES)}\n')
            while "connected" not in logs[-1].read_text():
                time.sleep(0.1)
            loaded, counts = timed(logs, *load)[0], []
            for _ in range(REPEATS):
                run, compared = timed(logs, "cluster", "compare", *PRODUCTS, "--period", "2026-10")
                assert all(it["equal"] for it in compared)
                (seconds,) = {it["seconds_on_workers"] for it in compared}  # one pass for all
                counts.append({"seconds": seconds, "tasks": run["tasks"]})
            result["workers"][workers] = {"load": loaded, "counts": counts}
        stored = [it.stat().st_size for it in (scratch / "shared").rglob("*") if it.is_file()]
        result["stored_bytes"] = sum(stored)
        result["stay_bytes"] = sum(it.stat().st_size for it in (data / "vault").glob("*/stay/*"))
    finally:
        for node in nodes:
            node.terminate()
            node.wait()
        shutil.rmtree(scratch)
    return result


def makespan(tasks, slots, slow=lambda: False):
    """When the last of some tasks ends. Each goes to the first free slot, and stragglers are doubled by the program's rule."""
    free, ends = [0.0] * slots, []
    for seconds in tasks:
        ends.append((heapq.heappop(free) + seconds * (SLOWNESS if slow() else 1), seconds))
        heapq.heappush(free, ends[-1][0])
    ends.sort()
    last = longest = 0.0
    for at, (end, _) in enumerate(ends):
        wait = max(PATIENCE, 3 * longest) if at else 10 * PATIENCE
        if end - last > wait and len(ends) - at < slots:
            return max(min(end, last + wait + seconds) for end, seconds in ends[at:])
        last, longest = end, max(longest, end - last)
    return last


def tables(result):
    runs = {int(workers): it for workers, it in result["workers"].items()}
    middle = lambda counts: sorted(counts, key=lambda it: it["seconds"])[len(counts) // 2]
    load, count = runs[1]["load"], middle(runs[1]["counts"])
    of = lambda run, work: [it[2] for it in run["tasks"] if it[0] == work]
    # The unit costs: what one worker's tasks took, and what is left to the coordinator alone.
    serial = {name: run["seconds"] - sum(it[2] for it in run["tasks"]) for name, run in (("load", load), ("count", count))}
    writing = max(0.0, load["coordinator_cpu"] - serial["load"])

    print("| workers of one core | count, s | faster | simulated, s | load, s | faster | simulated, s |\n|---|---|---|---|---|---|---|")
    for workers, own in runs.items():
        shared = max(1, workers / result["cores"])
        stage = lambda run, work, beside=0.0: max(makespan([it * shared for it in of(run, work)], workers), (sum(of(run, work)) + beside) / result["cores"], beside)
        counted, loaded = middle(own["counts"])["seconds"], own["load"]["seconds"]
        simulated = serial["count"] + stage(count, "count"), serial["load"] + stage(load, "read") + stage(load, "seal", writing)
        print(f"| {workers} | {counted:.1f} | {count['seconds'] / counted:.2f} | {simulated[0]:.1f} | {loaded:.1f} | {load['seconds'] / loaded:.2f} | {simulated[1]:.1f} |")
    print(f"| no cluster, {result['cores']} threads | | | | {result['alone']:.1f} | | |")

    person_days, rows = result["people"] * result["days"], result["rows"]
    counting, reading, sealing = sum(of(count, "count")) / person_days, sum(of(load, "read")) / rows, sum(of(load, "seal")) / rows
    cells = median(it[3] for it in count["tasks"])
    print(f"\nunit costs: count {counting * 1e9:.0f} ns a person and day, {cells / 1e3:.0f} kB a task, coordinator {serial['count']:.2f} s;")
    print(f"read {reading * 1e9:.0f} and seal {sealing * 1e9:.0f} ns a row; coordinator {(serial['load'] + writing) / person_days * 1e9:.0f} ns a person and day")
    print(f"stays {result['stay_bytes'] / person_days:.1f} bytes a person and day\n")

    print("| people | nodes of each instance | count of a month, s | the same without stragglers | load of a day, min | of that, coordinator alone |\n|---|---|---|---|---|---|")
    seeded = random.Random(1)
    for people, instances, nodes in (27e6, 1, 2), (125e6, 1, 12), (1e9, 8, NODES // 8), (1e9, 1, NODES):
        own, slots = people / instances, nodes * CORES

        def stage(number, seconds, bytes_, requests, spread, share=SLOW_SHARE):
            """Tasks vary as the measured ones do."""
            each = lambda: seconds / number * seeded.choice(spread) / (sum(spread) / len(spread))
            waits = bytes_ / number / (NODE_BYTES_A_SECOND / CORES) + requests * REQUEST
            return makespan([each() + waits for _ in range(number)], slots, lambda: seeded.random() < share)

        def month(share):
            tasks, stays = 4 * slots, own * DAYS_A_MONTH * result["stay_bytes"] / person_days
            on_workers = stage(tasks, counting * own * DAYS_A_MONTH, stays, 5 + DAYS_A_MONTH / 8, of(count, "count"), share)
            # The coordinator fetches and adds one result after the other.
            return serial["count"] + max(on_workers, tasks * (REQUEST + serial["count"] / len(count["tasks"])))

        def day():
            # A row has 10 bytes in a file and 14 in the shuffle. The program cuts at most 128 ranges, and parts of at most 512 MB.
            events = own * EVENTS_A_DAY
            parts = max(256, int(events * 10 / 512e6))
            read = stage(parts, reading * events, 24 * events, 128 * max(1, 14 * events / parts / 512e6), of(load, "read"))
            alone = serial["load"] / person_days * own
            return alone + read + max(stage(128, sealing * events, 14 * events, parts, of(load, "seal")), writing / person_days * own), alone

        slowest = lambda draw: median(max(draw() for _ in range(instances)) for _ in range(21))
        loaded = slowest(day)
        print(f"| {people / 1e6:,.0f} million in {instances} | {nodes} | {slowest(lambda: month(SLOW_SHARE)):.0f} | {slowest(lambda: month(0)):.0f} | {loaded[0] / 60:.0f} | {loaded[1] / 60:.0f} |")


if sys.argv[1] == "measure":
    print(json.dumps(measure(Path(sys.argv[2]).resolve(), Path(sys.argv[3]).resolve())))
else:
    tables(json.loads(Path(sys.argv[2]).read_text()))
