"""What a node tells you when it stalls or stops."""

import errno
import os
import platform
import sys
import traceback
from types import ModuleType
from typing import NoReturn

from .disk import UnusableFileError

DIFFERENCES = "see 'Differences from the course' in README.md"
STALL_ADVICE = f"Are most nodes running? If so, run python3 -m tests, and {DIFFERENCES}."


def stop(id: str, error: BaseException) -> NoReturn:
    """Ends the node, whose state is unknown after an exception. Raft expects crashes anyway."""
    if isinstance(error, OSError) and error.errno == errno.EADDRINUSE:
        text = f"{error}\nIs {id} running already? If not, change cluster.json."
    elif isinstance(error, UnusableFileError):
        text = (
            f"{error}, so {id} has stopped. The other nodes can go on without it.\n"
            "An empty file or an older copy could lose confirmed writes. To replace it safely, "
            "see\n'If a file is lost or damaged' in README.md. "
            "To start over, delete the whole data folder."
        )
    else:
        advice = advise_on_version(error) or f"If this code passed in the course, {DIFFERENCES}."
        text = f"{''.join(traceback.format_exception(error))}{id} has stopped. {advice}"
    print(text, file=sys.stderr, flush=True)
    os._exit(1)


def advise_on_version(error: BaseException) -> str | None:
    """Returns None unless the error can come from something that only a newer Python has."""
    module = None
    if isinstance(error, ImportError):
        module = error.name
    elif isinstance(error, AttributeError) and isinstance(error.obj, ModuleType):
        module = error.obj.__name__
    is_missing = module in sys.stdlib_module_names or isinstance(error, SyntaxError)
    if not is_missing or sys.version_info >= (3, 14):
        return None
    return f"Python {platform.python_version()} may be too old for this line. The course runs 3.14."
