"""Tells a first start from a lost file.

A node that started empty after a loss would forget its votes and its log, and confirmed writes
could vanish. So data/cluster/ holds a ticket for each node, which works once. With `n1.first`, n1
may start without a file. With `n1.adopt`, it may take over a file that doesn't have its name in it.
"""

import os
import shutil
import sys
from hashlib import sha256
from os.path import exists
from pathlib import Path
from tempfile import mkdtemp

from .disk import Disk, UnusableFileError
from .network import Cluster, is_listening
from .system import Files

FOLDER = "data/cluster"
SECRET_BYTES = 32
OWNER_KEY = "host:owner"

files = Files()


def open_data_folder(cluster: Cluster) -> bytes:
    """Keeps other users out of data/, and returns the secret. The first start creates it."""
    if not exists(FOLDER):
        exit_if_a_node_runs(cluster)
    Path("data").mkdir(mode=0o700, exist_ok=True)
    Path("data").chmod(0o700)
    if not exists(FOLDER):
        create_cluster(list(cluster))
    secret = files.read(f"{FOLDER}/secret")
    if secret is None or len(secret) != SECRET_BYTES:
        sys.exit(
            f"{FOLDER}/secret is lost or damaged. "
            f"Stop all nodes, delete {FOLDER}, and start them again."
        )
    return secret


def claim_file(disk: Disk, id: str, cluster_id: str) -> None:
    """Checks that a node's file is its own, and uses up its ticket. Call it before any send."""
    path, first, adopt = f"data/{id}", f"{FOLDER}/{id}.first", f"{FOLDER}/{id}.adopt"
    if not exists(path):
        if not exists(first):
            raise UnusableFileError(f"{path} is missing")
    elif not exists(adopt):
        owner = disk.load(OWNER_KEY)
        if owner is None:
            raise UnusableFileError(f"{path} is from an older host")
        if owner["cluster_id"] != cluster_id:
            raise UnusableFileError(f"{path} is from another cluster")
        if owner["id"] != id:
            raise UnusableFileError(f"{path} belongs to {owner['id']}")
    disk.write(OWNER_KEY, {"id": id, "cluster_id": cluster_id})
    disk.flush()
    for ticket in filter(exists, [first, adopt]):
        files.rename(ticket, f"{FOLDER}/{id}.used")


def compute_cluster_id(cluster: Cluster, secret: bytes) -> str:
    """Other nodes in cluster.json make it another cluster, since they form other majorities."""
    return sha256(f"{secret.hex()} {','.join(sorted(cluster))}".encode()).hexdigest()


def exit_if_a_node_runs(cluster: Cluster) -> None:
    for id, address in cluster.items():
        port = address["peerPort"]
        # A node that was started together with this one may have just created the folder.
        if is_listening(address["host"], port) and not exists(FOLDER):
            sys.exit(
                f"{FOLDER} is missing, but {id}'s port {port} is in use, so nothing has started.\n"
                f"If {id} is running, a node that joined without its data could lose confirmed "
                "writes:\nsee 'If a file is lost or damaged' in README.md. "
                "Otherwise, change the port in cluster.json."
            )


def create_cluster(nodes: list[str]) -> None:
    """Renames a finished folder, so that neither a crash nor a second start leaves half of one."""
    draft = mkdtemp(prefix="cluster.new-", dir="data")
    files.write(f"{draft}/secret", os.urandom(SECRET_BYTES))
    files.fsync(f"{draft}/secret")
    # Before Truthlab 2.0, nodes had files, but there was no such folder.
    tickets = [f"{id}.adopt" for id in nodes if exists(f"data/{id}")]
    for ticket in tickets or [f"{id}.first" for id in nodes]:
        files.append(f"{draft}/{ticket}", b"")
    try:
        files.rename(draft, FOLDER)
    except OSError:
        if not exists(FOLDER):
            raise
        shutil.rmtree(draft)  # Another node was faster.
