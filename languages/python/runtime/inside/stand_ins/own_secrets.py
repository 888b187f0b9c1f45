"""The module secrets. Its numbers come from the node's own generator, so they are no secret."""

import base64
import hmac

import own_random

SystemRandom = own_random.SystemRandom
compare_digest = hmac.compare_digest


def choice(items: list[object]) -> object:
    return SystemRandom().choice(items)


def randbelow(limit: int) -> int:
    return SystemRandom().randrange(limit)


def randbits(count: int) -> int:
    return SystemRandom().getrandbits(count)


def token_bytes(nbytes: int | None = None) -> bytes:
    return SystemRandom().randbytes(32 if nbytes is None else nbytes)


def token_hex(nbytes: int | None = None) -> str:
    return token_bytes(nbytes).hex()


def token_urlsafe(nbytes: int | None = None) -> str:
    return base64.urlsafe_b64encode(token_bytes(nbytes)).rstrip(b"=").decode()
