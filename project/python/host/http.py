"""The store's front door: each HTTP request becomes a command."""

import asyncio
import json
import os
import re
import secrets
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

from store.api import Add, Command, Get, Put

from .advice import STALL_ADVICE
from .client import Client
from .replica import Replica

KEY = re.compile(r"[\w.-]{1,100}", re.ASCII)
NUMBER = re.compile(rb"-?\d{1,10}")
BODY_BYTES_MAX = 100

Response = tuple[int, dict[str, object]]


def serve_http(address: tuple[str, int], client: Client, replica: Replica) -> str:
    """Returns a command that sends a request.

    Serves only requests with a token, which curl reads from a file in data/. Each start has a new
    token, so a stranger who takes this port while the node is down gets a worthless one.
    """
    loop = asyncio.get_running_loop()
    authorization = f"Bearer {secrets.token_hex(32)}"
    token_path = f"data/{replica.machine.system.id}.auth"
    curl = f"curl -K {token_path} {address[0]}:{address[1]}/"

    class Handler(BaseHTTPRequestHandler):
        """Each request has a thread. Raft and the store only ever run in the event loop's."""

        def serve(self) -> None:
            length = self.headers.get("Content-Length", "")
            is_short = length.isdecimal() and int(length) <= BODY_BYTES_MAX
            body = self.rfile.read(int(length)) if is_short else b""
            sent = self.headers.get("Authorization", "")
            if secrets.compare_digest(sent.encode(), authorization.encode()):
                responding = respond(self, body.strip(), client, replica)
                status, content = asyncio.run_coroutine_threadsafe(responding, loop).result()
            else:
                status, content = 401, {"error": f"Send this node's token, as in: {curl}"}
            with suppress(ConnectionError):  # The caller has given up.
                self.send_response_only(status)
                self.send_header("Content-Type", "application/json")
                self.end_headers()
                self.wfile.write(f"{json.dumps(content)}\n".encode())

        do_GET = do_PUT = do_POST = do_PATCH = do_DELETE = serve

    class Server(ThreadingHTTPServer):
        # With the default of 5, the system resets connections when many clients arrive at once.
        request_queue_size = 128
        # On Windows, this option would let another program take a port that is in use.
        allow_reuse_address = os.name != "nt"

    server = Server(address, Handler)
    Thread(target=server.serve_forever, daemon=True).start()
    Path(token_path).write_text(f'header = "Authorization: {authorization}"\n')
    return curl


async def respond(
    request: BaseHTTPRequestHandler, body: bytes, client: Client, replica: Replica
) -> Response:
    method, key = request.command, request.path[1:]
    if key == "" and method == "GET":
        status = {"term": replica.role.term, "isLeader": replica.role.is_leader}
        return 200, {"pid": os.getpid(), **status, "entries": replica.applied_index}
    if not KEY.fullmatch(key):
        return 400, {"error": "A key has 1 to 100 letters, digits, _, . or -."}
    id = client.create_id()
    if method == "GET":
        return await ask(client, Get(id, key))
    if method not in ("PUT", "POST"):
        return 405, {"error": "Use GET to read, PUT to set, or POST to add."}
    if not NUMBER.fullmatch(body):
        return 400, {"error": "Send an integer of up to 10 digits, with a Content-Length."}
    if method == "PUT":
        return await ask(client, Put(id, key, int(body)))
    return await ask(client, Add(id, key, int(body)))


async def ask(client: Client, command: Command) -> Response:
    if answer := await client.ask(command):
        return 200, answer
    return 504, {"error": f"No node answered. A write may still take effect. {STALL_ADVICE}"}
