"""The parts of the module os that need no host. The environment is empty."""

import types

import own_random

environ: types.MappingProxyType[str, str] = types.MappingProxyType({})


def getenv(key: str, default: object = None) -> object:
    return environ.get(key, default)


def getcwd() -> str:
    return "/"


def urandom(size: int) -> bytes:
    return own_random.SystemRandom().randbytes(size)
