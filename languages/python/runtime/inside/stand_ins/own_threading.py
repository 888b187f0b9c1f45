"""The module threading for a single thread. Anything that would wait for another one is refused."""

import typing

import refusals


class Semaphore:
    def __init__(self, value: int = 1) -> None:
        self._free = value

    def acquire(self, blocking: bool = True, timeout: float | None = None) -> bool:
        if self._free > 0:
            self._free -= 1
            return True
        if blocking and timeout != 0:
            raise RuntimeError(
                f"This {type(self).__name__} is already held, and no other thread could release "
                "it: release it first, or use an RLock"
            )
        return False

    def release(self, n: int = 1) -> None:
        self._free += n

    def __enter__(self) -> bool:
        return self.acquire()

    def __exit__(self, *_: object) -> None:
        self.release()

    def __repr__(self) -> str:
        return f"{type(self).__name__}({self._free})"


class BoundedSemaphore(Semaphore):
    def __init__(self, value: int = 1) -> None:
        self._free = self._free_max = value

    def release(self, n: int = 1) -> None:
        if self._free + n > self._free_max:
            raise ValueError("Semaphore released too many times")
        self._free += n


class Lock(Semaphore):
    def __init__(self) -> None:
        self._free = 1

    def release(self, n: int = 1) -> None:
        if not self.locked():
            raise RuntimeError("release unlocked lock")
        self._free += 1

    def locked(self) -> bool:
        return self._free < 1

    def __repr__(self) -> str:
        return f"{type(self).__name__}({f'held={1 - self._free}' if self.locked() else ''})"


class RLock(Lock):
    def acquire(self, blocking: bool = True, timeout: float | None = None) -> bool:
        self._free -= 1
        return True


class Condition:
    def __init__(self, lock: Lock | None = None) -> None:
        self._lock = lock or RLock()

    def acquire(self, blocking: bool = True, timeout: float | None = None) -> bool:
        return self._lock.acquire(blocking, timeout)

    def release(self) -> None:
        self._lock.release()

    def wait(self, timeout: float | None = None) -> bool:
        return False if timeout == 0 else refusals.refuse("threading.Condition.wait")

    def wait_for(
        self, predicate: typing.Callable[[], object], timeout: float | None = None
    ) -> object:
        return predicate() or self.wait(timeout)

    def notify(self, n: int = 1) -> None:
        if not self._lock.locked():
            raise RuntimeError("cannot notify on un-acquired lock")

    def notify_all(self) -> None:
        self.notify()

    def __enter__(self) -> bool:
        return self.acquire()

    def __exit__(self, *_: object) -> None:
        self.release()

    def __repr__(self) -> str:
        return f"Condition({self._lock!r})"


class Event:
    def __init__(self) -> None:
        self._is_set = False

    def is_set(self) -> bool:
        return self._is_set

    def set(self) -> None:
        self._is_set = True

    def clear(self) -> None:
        self._is_set = False

    def wait(self, timeout: float | None = None) -> bool:
        if not self._is_set and timeout != 0:
            refusals.refuse("threading.Event.wait")
        return self._is_set

    def __repr__(self) -> str:
        return f"Event(is_set={self._is_set})"


class Thread:
    name = "MainThread"
    ident = 1
    daemon = False

    def __init__(self, *_: object, **_rest: object) -> None:
        pass

    def start(self) -> None:
        refusals.refuse("threading.Thread.start")

    def join(self, timeout: float | None = None) -> None:
        raise RuntimeError("cannot join thread before it is started")

    def is_alive(self) -> bool:
        return False

    def setDaemon(self, daemon: bool) -> None:
        self.daemon = daemon


class Timer(Thread):
    def start(self) -> None:
        refusals.refuse("threading.Timer.start")

    def cancel(self) -> None:
        pass


class local:
    pass


def current_thread() -> Thread:
    return Thread()


main_thread = current_thread


def get_ident() -> int:
    return Thread.ident


def active_count() -> int:
    return 1
