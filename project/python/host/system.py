"""Everything that a node can't decide for itself: time, chance, the network and the files.

This is the real system, and tests/fake_system.py has a fake one. Code that uses nothing else runs
on both.
"""

import asyncio
import os
import random
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from .network import Network

Action = Callable[[], object]


class Files:
    """A crash can cut off the bytes that were written since a file's last `fsync`."""

    def read(self, path: str) -> bytes | None:
        """Returns None if there is no such file."""
        return Path(path).read_bytes() if Path(path).exists() else None

    def write(self, path: str, content: bytes) -> None:
        Path(path).write_bytes(content)

    def append(self, path: str, content: bytes) -> None:
        is_new = not Path(path).exists()
        with Path(path).open("ab") as file:
            file.write(content)
        if is_new:
            fsync_name(path)

    def fsync(self, path: str) -> None:
        """Waits until the operating system has moved a file from its cache to the disk."""
        fsync(Path(path), os.O_RDWR)

    def rename(self, old: str, new: str) -> None:
        Path(old).replace(new)
        fsync_name(new)


class System:
    def __init__(self, network: Network) -> None:
        self.id = network.id
        self.nodes = list(network.cluster)
        self.files = Files()
        self._network = network

    def now(self) -> float:
        """Unlike `time.time()`, this clock doesn't jump when somebody sets the time."""
        return time.monotonic() * 1000

    def random(self) -> float:
        return random.random()

    def after(self, ms: float, action: Action) -> None:
        # Timers that end at the same moment may run in any order, but `call_soon` keeps the order.
        loop = asyncio.get_running_loop()
        if ms > 0:
            loop.call_later(ms / 1000, action)
        else:
            loop.call_soon(action)

    def schedule_flush(self, flush: Action) -> None:
        """Runs a flush either at once, or after the messages at hand."""
        self.after(0, flush)

    def send(self, to: str, packet: bytes) -> None:
        self._network.send(to, packet)

    def say(self, text: str) -> None:
        print(self.id, text)

    def note(self, label: str, data: object) -> None:
        if "NOTES" in os.environ:
            print(self.id, label, data)


def fsync(path: Path, flags: int) -> None:
    file = os.open(path, flags)
    flush_to_disk(file)
    os.close(file)


def flush_to_disk(file: int) -> None:
    if sys.platform == "darwin":
        import fcntl

        # On macOS, fsync leaves the bytes in the drive's cache. Some file systems have only fsync.
        with suppress(OSError):
            fcntl.fcntl(file, fcntl.F_FULLFSYNC)
            return
    os.fsync(file)


def fsync_name(path: str) -> None:
    """A file's name is stored in its folder, which needs an fsync too. Windows can't do that."""
    if os.name != "nt":
        fsync(Path(path).parent, os.O_RDONLY)
