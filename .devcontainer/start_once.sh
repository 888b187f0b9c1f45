#!/bin/sh
# Runs a command that starts the site, unless an earlier attach has left one running:
#   .devcontainer/start_once.sh COMMAND...
port="${PORT:-8000}"
if node -e '
  fetch(process.argv[1], { signal: AbortSignal.timeout(10_000) })
    .then((response) => response.json())
    .then((health) => process.exit("ok" in health ? 0 : 1))
' "http://127.0.0.1:$port/healthz" 2>/dev/null; then
  echo "Truthlab is already running: http://localhost:$port/"
else
  exec "$@"
fi
