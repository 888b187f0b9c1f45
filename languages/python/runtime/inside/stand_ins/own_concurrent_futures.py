"""The futures of the module concurrent.futures, which a program can complete in its handlers."""

import typing
from collections.abc import Callable

import own_traceback
import refusals


class CancelledError(Exception):
    pass


class InvalidStateError(Exception):
    pass


class Future[Result]:
    def __init__(self) -> None:
        self._state = "pending"
        self._result: typing.Any = None
        self._exception: BaseException | None = None
        self._callbacks: list[Callable[[typing.Self], object]] = []

    def done(self) -> bool:
        return self._state != "pending"

    def cancelled(self) -> bool:
        return self._state == "cancelled"

    def running(self) -> bool:
        return False

    def exception(self, timeout: float | None = None) -> BaseException | None:
        if self.cancelled():
            raise CancelledError
        if not self.done() and timeout == 0:
            raise TimeoutError
        if not self.done():
            refusals.refuse("concurrent.futures.Future.result")
        return self._exception

    def result(self, timeout: float | None = None) -> Result:
        if error := self.exception(timeout):
            raise error
        return self._result

    def add_done_callback(self, fn: Callable[[typing.Self], object]) -> None:
        if not self.done():
            self._callbacks.append(fn)
            return
        try:
            fn(self)
        except Exception:  # noqa: BLE001 - as in the standard module, it is only logged
            own_traceback.print_exc()

    def set_result(self, result: Result) -> None:
        self._finish("finished", result, None)

    def set_exception(self, exception: BaseException | None) -> None:
        self._finish("finished", None, exception)

    def cancel(self) -> bool:
        if not self.done():
            self._finish("cancelled", None, None)
        return self.cancelled()

    def _finish(self, state: str, result: object, exception: BaseException | None) -> None:
        if self.done():
            raise InvalidStateError(f"This future is already {self._state}")
        self._state, self._result, self._exception = state, result, exception
        while self._callbacks:
            self.add_done_callback(self._callbacks.pop(0))

    def __repr__(self) -> str:
        return f"<Future {self._state}>"
