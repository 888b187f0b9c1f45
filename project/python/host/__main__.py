"""`python3 -m host` runs all nodes of cluster.json as processes. `python3 -m host n2` runs one."""

import asyncio
import json
import os
import pickle
import signal
import sys
import traceback
from asyncio.subprocess import PIPE
from contextlib import suppress
from io import TextIOWrapper
from pathlib import Path
from threading import Thread
from typing import Any

from .advice import STALL_ADVICE, stop
from .client import Client
from .data_folder import claim_file, compute_cluster_id, open_data_folder
from .http import serve_http
from .machine import Channel, Machine
from .network import Cluster, Network
from .replica import Replica
from .system import System

# Environment variable of the nodes that `run_child` starts.
CHILD_MARK = "HOST_IS_CHILD"
# Every new leader commits an entry, so a node that has none after this time is stuck.
FIRST_ENTRY_SECONDS_MAX = 10


async def run_node(id: str, cluster: Cluster, secret: bytes) -> None:
    def receive(channel: Channel, sender: str, message: Any) -> None:
        if channel == "answer":
            client.on_answer(sender, *message)
        else:
            replica.receive(channel, sender, message)

    def warn_if_stuck() -> None:
        if replica.applied_index == 0:
            system.say(f"has applied no entry so far. {STALL_ADVICE}")

    def on_error(_loop: asyncio.AbstractEventLoop, event: dict[str, Any]) -> None:
        error = event.get("exception") or RuntimeError(event["message"])
        if not is_lost_connection(error):
            stop(id, error)

    sys.excepthook = lambda _type, error, _traceback: stop(id, error)
    loop = asyncio.get_running_loop()
    loop.set_exception_handler(on_error)
    # Listen first. A second copy of this node then fails before it touches the first one's file.
    network = Network(id, cluster, secret)
    await network.listen(lambda packet: receive(*pickle.loads(packet)))
    system = System(network)
    machine = Machine(system)
    claim_file(machine.disk, id, compute_cluster_id(cluster, secret))
    client = Client(machine)
    replica = Replica(machine)
    curl = serve_http((cluster[id]["host"], cluster[id]["httpPort"]), client, replica)

    system.say(f"is process {os.getpid()}. Try: {curl}seats")
    loop.call_later(FIRST_ENTRY_SECONDS_MAX, warn_if_stuck)
    await asyncio.gather(*map(network.stay_connected, cluster))


def is_lost_connection(error: BaseException) -> bool:
    """On Windows, asyncio can raise while it closes the connection to a dead peer."""
    folders = [Path(frame.filename).parent for frame in traceback.extract_tb(error.__traceback__)]
    # An error that has interrupted our own code leaves the node in an unknown state.
    return isinstance(error, ConnectionError) and Path(__file__).parent not in folders


async def run_child(id: str) -> None:
    child = await asyncio.create_subprocess_exec(
        sys.executable, "-m", "host", id, stdin=PIPE, env={**os.environ, CHILD_MARK: "1"}
    )
    try:
        await child.wait()
        print(f"{id} is down. To restart it, run: python3 -m host {id}")
    finally:
        with suppress(ProcessLookupError):
            child.kill()
        await child.wait()


async def run_all_nodes(cluster: Cluster) -> None:
    await asyncio.gather(*map(run_child, cluster))


def exit_with_parent() -> None:
    """A child's input ends when its parent does, even after `kill -9`."""
    os.read(sys.stdin.fileno(), 1)
    os._exit(0)


# The nodes share one output. Each line must be a single write, also with PYTHONUNBUFFERED.
if isinstance(sys.stdout, TextIOWrapper):
    sys.stdout.reconfigure(line_buffering=True, write_through=False)
cluster: Cluster = json.loads(Path("cluster.json").read_text())
os.umask(0o077)  # Only you may read the files that a node creates.
secret = open_data_folder(cluster)
if CHILD_MARK in os.environ:
    Thread(target=exit_with_parent, daemon=True).start()
signal.signal(signal.SIGTERM, signal.default_int_handler)  # `kill` works like Ctrl+C.
with suppress(KeyboardInterrupt):
    if len(sys.argv) == 1:
        asyncio.run(run_all_nodes(cluster))
    elif sys.argv[1] in cluster:
        asyncio.run(run_node(sys.argv[1], cluster, secret))
    else:
        sys.exit(f"There is no node {sys.argv[1]}. Choose one of: {', '.join(cluster)}")
