"""Speeds up `collections.Counter`, the usual vector clock. Most of that class is written in Python."""

import collections
from typing import Any

Counter: Any = collections.Counter


def initialize(self: Any, iterable: Any = None, /, **keywords: Any) -> None:
    """Skips the call of `update` for an empty counter, which each operator starts with."""
    if iterable is not None or keywords or type(self) is not Counter:
        super(Counter, self).__init__()
        self.update(iterable, **keywords)


initialize.__qualname__ = Counter.__init__.__qualname__
Counter.__init__ = initialize
# A built-in method gets no `self`. This one returns 0 for any key.
Counter.__missing__ = ().count
