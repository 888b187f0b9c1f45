"""What `context.send` stood for: TCP. It still loses messages, whenever a connection breaks."""

import asyncio
import socket
import struct
from collections.abc import Callable
from contextlib import closing, suppress
from typing import Any

from .seal import seal, unseal

# The content of cluster.json: the address of each node, by its id.
Cluster = dict[str, dict[str, Any]]

# TCP is just a stream of bytes, so each packet starts with its length.
HEADER = struct.Struct("!I")
# Anything that claims to be longer is not from a node. It may be curl, at the wrong port.
PACKET_BYTES_MAX = 100_000_000
# A node that doesn't read its packets loses the next ones, so that they can't fill our memory.
BACKLOG_BYTES_MAX = 1_000_000
RECONNECT_SECONDS = 0.05
CONNECT_SECONDS_MAX = 1


class Network:
    """One node's connections."""

    def __init__(self, id: str, cluster: Cluster, secret: bytes) -> None:
        self.id = id
        self.cluster = cluster
        self._secret = secret
        self._writers: dict[str, asyncio.StreamWriter] = {}

    async def listen(self, receive: Callable[[bytes], None]) -> None:
        """Accepts connections, and calls `receive` with each packet. Garbage ends a connection."""
        await asyncio.get_running_loop().create_server(
            lambda: PacketReader(self._unseal, receive), *self._locate(self.id)
        )

    async def stay_connected(self, to: str) -> None:
        while True:
            with suppress(OSError):  # That node is down.
                reader, self._writers[to] = await asyncio.open_connection(*self._locate(to))
                with closing(self._writers[to]):
                    await reader.read()  # Returns when the connection ends.
            await asyncio.sleep(RECONNECT_SECONDS)

    def send(self, to: str, packet: bytes) -> None:
        """Sends a packet, and doesn't say whether it arrives. Raft and the clients try again."""
        writer = self._writers.get(to)
        if writer is None or writer.is_closing():
            return
        if writer.transport.get_write_buffer_size() <= BACKLOG_BYTES_MAX:
            sealed = seal(packet, self._secret, to)
            writer.write(HEADER.pack(len(sealed)) + sealed)

    def _unseal(self, sealed: bytes) -> bytes | None:
        return unseal(sealed, self._secret, self.id)

    def _locate(self, id: str) -> tuple[str, int]:
        return self.cluster[id]["host"], self.cluster[id]["peerPort"]


def is_listening(host: str, port: int) -> bool:
    with suppress(OSError), socket.create_connection((host, port), CONNECT_SECONDS_MAX):
        return True
    return False


class PacketReader(asyncio.Protocol):
    """Cuts a stream into packets. A chunk may hold several of them, or only a part of one."""

    def __init__(
        self, unseal: Callable[[bytes], bytes | None], receive: Callable[[bytes], None]
    ) -> None:
        self._unseal = unseal
        self._receive = receive
        self._unread = b""

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = transport

    def data_received(self, data: bytes) -> None:
        self._unread += data
        while len(self._unread) >= HEADER.size:
            (length,) = HEADER.unpack_from(self._unread)
            end = HEADER.size + length
            if end > PACKET_BYTES_MAX:
                self._transport.close()
            if end > len(self._unread):
                return
            packet = self._unseal(self._unread[HEADER.size : end])
            self._unread = self._unread[end:]
            if packet is None:
                self._transport.close()
                return
            self._receive(packet)
