#!/bin/sh
# Installs or upgrades the system service from the clone in /opt/truthlab, and starts it:
#   deploy/install.sh [COMMIT]
# With COMMIT, it first moves the clone there. That also works for releases without this script.
set -eu

# The shell reads a function before it runs it, so git may replace this file meanwhile.
main() {
  if [ "$(id -u)" != 0 ]; then echo "install.sh: run it as root" >&2; exit 77; fi
  cd /opt/truthlab
  # The service's user must be able to read the program.
  umask 022
  export DENO_DIR=/opt/truthlab-cache
  if [ $# -gt 0 ]; then git reset --keep "$1"; fi
  # A release may not grade with another Deno than its own.
  npm install --global --prefix /opt/deno "$(grep -o 'deno@[0-9.]*' deploy/Containerfile)"

  id truthlab >/dev/null 2>&1 ||
    useradd --system --home-dir /nonexistent --shell /usr/sbin/nologin truthlab
  install -d -o truthlab -g truthlab -m 700 /var/backups/truthlab
  [ -e /etc/truthlab.env ] || install -m 600 /dev/null /etc/truthlab.env
  ln -sf /opt/truthlab/deploy/truthlab-task /usr/local/bin/
  cp deploy/truthlab.service /etc/systemd/system/
  systemctl daemon-reload

  systemctl stop truthlab
  trap '[ $? = 0 ] || echo "The site is stopped. Fix the error, and run this script again." >&2' EXIT
  install "$(find /opt/deno -path '*/@deno/linux-*' -name deno -type f)" /usr/local/bin/deno
  /usr/local/bin/deno task build
  /usr/local/bin/deno cache --frozen main.ts tools/*.ts
  systemctl enable --now truthlab
  echo 'Started the service. "journalctl --unit truthlab --follow" shows its messages.'
  exit
}

main "$@"
