"""Encrypts and signs packets with the cluster's secret.

Any user of this machine can connect to a node, or take its port while it's down, and unpickling can
run any code. With the seal, a stranger can at most deliver a packet again, to the same node, and
your programs already cope with duplicates.

Python comes without a cipher, so this is the SIV construction on two of its hash functions: the
signature also selects the key stream. In production, use TLS.
"""

import hmac
from hashlib import shake_256

SIGNATURE_BYTES = 32


def seal(packet: bytes, secret: bytes, to: str) -> bytes:
    signature = sign(packet, secret, to)
    return signature + apply_key_stream(packet, secret, signature)


def unseal(sealed: bytes, secret: bytes, to: str) -> bytes | None:
    """Returns None unless the bytes were sealed with this secret, and for this node."""
    signature = sealed[:SIGNATURE_BYTES]
    packet = apply_key_stream(sealed[SIGNATURE_BYTES:], secret, signature)
    return packet if hmac.compare_digest(signature, sign(packet, secret, to)) else None


def sign(packet: bytes, secret: bytes, to: str) -> bytes:
    return hmac.digest(secret, f"{to}\n".encode() + packet, "sha256")


def apply_key_stream(content: bytes, secret: bytes, signature: bytes) -> bytes:
    """Encrypts or decrypts, since a second XOR undoes the first."""
    stream = shake_256(secret + signature).digest(len(content))
    return (int.from_bytes(content) ^ int.from_bytes(stream)).to_bytes(len(content))
