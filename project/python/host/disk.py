"""What `context.save` stood for: a file, and fsync."""

import pickle
from contextlib import suppress
from hashlib import sha256
from typing import Any

from .system import Action, System

# A file has this mark, then the checksum of its content, and then the content.
MARK = b"sum1"
HEADER_BYTES = len(MARK) + 32


class UnusableFileError(Exception):
    pass


class Disk:
    """All values of one node. They live in memory, and in one file that each flush replaces."""

    def __init__(self, system: System) -> None:
        self._system = system
        self._path = f"data/{system.id}"
        file = system.files.read(self._path)
        self._values: dict[str, bytes] = {} if file is None else parse_file(self._path, file)
        # Actions that wait for the next flush. None if no flush is due.
        self._waiting: list[Action] | None = None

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
            self._system.schedule_flush(self.flush)

    def when_durable(self, action: Action) -> None:
        """Runs an action as soon as every earlier `sync` has reached the disk."""
        if self._waiting is None:
            action()
        else:
            self._waiting.append(action)

    def flush(self) -> None:
        """Renaming is atomic, so a crash leaves the old file or the new one, never half of each."""
        files, new_path = self._system.files, f"{self._path}.new"
        content = pickle.dumps(self._values)
        files.write(new_path, create_header(content) + content)
        files.fsync(new_path)
        files.rename(new_path, self._path)
        waiting, self._waiting = self._waiting or [], None
        for action in waiting:
            action()


def create_header(content: bytes) -> bytes:
    return MARK + sha256(content).digest()


def parse_file(path: str, file: bytes) -> dict[str, bytes]:
    """Disks do flip bits. Without the checksum, a node would serve a wrong value and never know."""
    header, content = file[:HEADER_BYTES], file[HEADER_BYTES:]
    if header == create_header(content):
        return pickle.loads(content)
    if file.startswith(pickle.PROTO):  # Truthlab 1.6 wrote no header.
        with suppress(Exception):
            return pickle.loads(file)
    raise UnusableFileError(f"{path} is damaged")
