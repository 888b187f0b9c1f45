#!/bin/sh
# Serves what is built already, or with `grader` only grades, with the permissions that the settings
# need and no others. Unlike `deno task start` it writes nothing but the data folder, so all else may
# be read-only.
set -eu
CDPATH='' cd "$(dirname "$0")/.."
case "${1:-start}" in
  start) program=_fresh/site/main.js ;;
  grader) program=tools/grader.ts ;;
  *) echo "usage: deploy/start.sh [grader]" >&2; exit 64 ;;
esac
GRADERS="${GRADERS:-$(deploy/count_graders.sh)}"
export GRADERS
flags="$(tools/launch.sh deno run --cached-only --allow-read --allow-env tools/permissions.ts "${1:-start}")"
# Each line is one flag, whose paths may contain spaces.
IFS='
'
set -f
# shellcheck disable=SC2086
exec tools/launch.sh deno run $flags "$program"
