#!/bin/sh
# Runs Deno so that the user's shell does not change how Truthlab behaves. Tasks, the installed
# command and deploy/start.sh all start their programs through this script:
#   tools/launch.sh DENO ARGUMENT...
# It uses only the shell's built-in commands, /usr/bin/env and the system's uname, so any PATH will do.
# shellcheck disable=SC3045 # Every shell in use has these options of ulimit.

# In a terminal, Deno would ask for a missing permission. The programs expect a refusal.
export DENO_NO_PROMPT=1 DENO_NO_UPDATE_CHECK=1
# Deno takes seconds to pass a large result of esbuild between threads. A pipe is faster, but
# esbuild limits it to 16 MB by default.
export ESBUILD_WORKER_THREADS=0 ESBUILD_MAX_BUFFER=268435456

# A program that may start only certain others can start none while it has one of the dynamic
# loader's variables (https://github.com/denoland/deno/issues/26839). The sandbox has none either.
set -f
IFS='
'
for line in $(/usr/bin/env); do
  name="${line%%=*}"
  case "$name" in
    # A line of a value that has several.
    *[!A-Za-z0-9_]*) ;;
    [Ll][Dd]_* | [Dd][Yy][Ll][Dd]_*) unset "$name" ;;
    # tcsh exports this, and the machine's name as HOST. The site would listen on the network, unasked.
    MACHTYPE) [ "${HOST:-}" != "$(command -p uname -n)" ] || unset HOST ;;
  esac
done

# A proxy cannot reach a site on this machine.
direct="${NO_PROXY:-${no_proxy:-}}"
case "$direct" in
  '*' | *localhost,127.0.0.1,::1) ;;
  *) direct="${direct:+$direct,}localhost,127.0.0.1,::1" ;;
esac
export NO_PROXY="$direct" no_proxy="$direct"

# `nohup` detaches a command from its terminal, and tells it to ignore hang-ups. Node, npx and
# `deno task` undo the second part.
[ -t 0 ] || [ -t 1 ] || [ -t 2 ] || trap '' HUP
# A file that reaches the size limit then causes an error, like a full disk, and ends no process.
trap '' XFSZ

# Raises a soft limit to the hard limit. If that is too low, exits, or else tells the build to refuse.
# Arguments: the option of ulimit, what it limits, Deno's minimum, and the minimum of a build.
require() {
  hard="$(ulimit -H "$1" 2>/dev/null)" || return 0
  ulimit -S "$1" "$hard" 2>/dev/null
  if [ "$hard" = unlimited ]; then return 0; fi
  if [ "$hard" -lt "$3" ]; then
    echo "Cannot start: this shell limits $2 to $hard, and Truthlab needs $3: $advice" >&2
    exit 71
  fi
  if [ "$hard" -lt "${4:-0}" ]; then
    export BUILD_REFUSAL="Cannot build: this shell limits $2 to $hard, and a build needs $4: $advice"
  fi
}

advice="raise the limit, or ask your administrator to"
unset BUILD_REFUSAL
# V8 reserves far more addresses than it uses, and 512 MB of data for compiled code.
require -v "virtual memory (ulimit -v, in KB)" 64000000
require -d "data memory (ulimit -d, in KB)" 700000 2000000
require -t "CPU time (ulimit -t, in seconds)" 5 120
require -f "file size (ulimit -f, in blocks of 512 bytes)" 4096 131072
require -n "open files (ulimit -n)" 128
# The site warns if this is too low for a class.
OPEN_FILES_LIMIT="$(ulimit -n)"
export OPEN_FILES_LIMIT
# dash has another option for this limit.
if (ulimit -u) >/dev/null 2>&1; then processes=-u; else processes=-p; fi
require "$processes" "processes and threads (ulimit -u)" 128
require -s "the stack (ulimit -s, in KB)" 2048
# An unlimited stack would change the layout of memory. Use the default of Linux, where it is allowed.
ulimit -S -s 8192 2>/dev/null

exec "$@"
