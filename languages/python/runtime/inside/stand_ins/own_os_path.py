"""The functions of the module os.path that would ask the host for the current folder."""

import posixpath


def abspath(path: str) -> str:
    return posixpath.normpath(posixpath.join("/", path))


realpath = abspath
