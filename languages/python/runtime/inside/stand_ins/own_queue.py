"""The module queue for a single thread. Anything that would wait for another one is refused."""

import collections
import heapq
import typing

import refusals


class Empty(Exception):
    pass


class Full(Exception):
    pass


class Queue[Item]:
    def __init__(self, maxsize: int = 0) -> None:
        self.maxsize = maxsize
        self.queue: typing.Any = self._create()
        self.unfinished_tasks = 0

    def qsize(self) -> int:
        return len(self.queue)

    def empty(self) -> bool:
        return not self.queue

    def full(self) -> bool:
        return 0 < self.maxsize <= len(self.queue)

    def put(self, item: Item, block: bool = True, timeout: float | None = None) -> None:
        if self.full():
            if block and timeout != 0:
                refusals.refuse("On a full queue, put", "waiting")
            raise Full
        self._put(item)
        self.unfinished_tasks += 1

    def get(self, block: bool = True, timeout: float | None = None) -> Item:
        if self.empty():
            if block and timeout != 0:
                refusals.refuse("On an empty queue, get", "waiting")
            raise Empty
        return self._get()

    def put_nowait(self, item: Item) -> None:
        self.put(item, block=False)

    def get_nowait(self) -> Item:
        return self.get(block=False)

    def task_done(self) -> None:
        if self.unfinished_tasks == 0:
            raise ValueError("task_done() called too many times")
        self.unfinished_tasks -= 1

    def join(self) -> None:
        if self.unfinished_tasks:
            refusals.refuse("With unfinished tasks, join", "waiting")

    def _create(self) -> object:
        return collections.deque()

    def _put(self, item: Item) -> None:
        self.queue.append(item)

    def _get(self) -> Item:
        return self.queue.popleft()


class LifoQueue[Item](Queue[Item]):
    def _get(self) -> Item:
        return self.queue.pop()


class PriorityQueue[Item](Queue[Item]):
    def _create(self) -> object:
        return []

    def _put(self, item: typing.Any) -> None:
        heapq.heappush(self.queue, item)

    def _get(self) -> Item:
        return heapq.heappop(self.queue)


SimpleQueue = Queue
