"""What a node tells you when it stalls or stops."""

import errno
import os
import platform
import sys
import traceback
from typing import NoReturn

DIFFERENCES = "see 'Differences from the simulator' in README.md"
STALL_ADVICE = f"Are most nodes running? If so, {DIFFERENCES}."


def stop(id: str, error: BaseException) -> NoReturn:
    """Ends the node, whose state is unknown after an exception. Raft expects crashes anyway."""
    if isinstance(error, OSError) and error.errno == errno.EADDRINUSE:
        text = f"{error}\nIs {id} running already? If not, change cluster.json."
    else:
        text = "".join(traceback.format_exception(error))
        text += f"{id} has stopped. If this code passed in the course, {DIFFERENCES}."
        if sys.version_info < (3, 14):
            text += f"\nThe course runs Python 3.14, and this is {platform.python_version()}."
    print(text, file=sys.stderr, flush=True)
    os._exit(1)
