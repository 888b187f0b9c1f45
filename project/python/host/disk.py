"""What `context.save` stood for: a file, and fsync."""

import asyncio
import os
import pickle
from collections.abc import Callable
from pathlib import Path
from typing import Any


class Disk:
    """All values of one node. They live in memory, and in one file that each flush replaces."""

    def __init__(self, path: Path) -> None:
        self._path = path
        self._values: dict[str, bytes] = pickle.loads(path.read_bytes()) if path.exists() else {}
        # Actions that wait for the next flush. None if no flush is due.
        self._waiting: list[Callable[[], object]] | None = None

    def load(self, key: str) -> Any:
        return pickle.loads(self._values[key]) if key in self._values else None

    def write(self, key: str, value: object) -> None:
        """This is why the simulator copied all that you saved: a disk only takes bytes."""
        self._values[key] = pickle.dumps(value)

    def sync(self) -> None:
        """Makes all writes durable, once the node has handled the messages at hand.

        A flush is slow, so one serves them all. Databases call this group commit.
        """
        if self._waiting is None:
            self._waiting = []
            asyncio.get_running_loop().call_soon(self._flush)

    def when_durable(self, action: Callable[[], object]) -> None:
        """Runs an action as soon as every earlier `sync` has reached the disk."""
        if self._waiting is None:
            action()
        else:
            self._waiting.append(action)

    def _flush(self) -> None:
        replace_file(self._path, pickle.dumps(self._values))
        waiting, self._waiting = self._waiting or [], None
        for action in waiting:
            action()


def replace_file(path: Path, content: bytes) -> None:
    """Renaming is atomic, so a crash leaves the old file or the new one, never half of each."""
    new_path = path.with_suffix(".new")
    with new_path.open("wb") as file:
        file.write(content)
        file.flush()
        # Wait until the operating system has moved the file from its cache to the disk.
        os.fsync(file.fileno())
    new_path.replace(path)
    # The new name is stored in the folder, which needs an fsync too. Windows has none for folders.
    if os.name != "nt":
        folder = os.open(path.parent, os.O_RDONLY)
        os.fsync(folder)
        os.close(folder)
