"""The functions of the module uuid that draw from the node's own generator."""

import uuid

import own_random

_generator = own_random.SystemRandom()


def uuid4() -> uuid.UUID:
    return uuid.UUID(int=_generator.getrandbits(128), version=4)


def uuid1(node: int | None = None, clock_seq: int | None = None) -> uuid.UUID:
    """Returns a unique id. It holds no time, since a node may have no clock."""
    return uuid.UUID(int=_generator.getrandbits(128), version=1)
