#!/bin/sh
# Prints how many graders fit the limits of this container or service, or nothing if one for each
# core fits:
#   deploy/count_graders.sh [CGROUP_FOLDER]
set -eu
SITE_BYTES=1000000000
# The site's own threads, and those of 64 paused gradings.
SITE_THREADS=2048
# Two gradings of up to 500 MB, and the child processes that wait for the next.
GRADER_BYTES=1200000000
GRADER_THREADS=192
# Paused gradings may hold a fifth of the memory.
UNPAUSED_PERCENT=80
GRADERS_MIN=2

[ -r /proc/self/cgroup ] || [ $# -gt 0 ] || exit 0
cgroup="${1:-/sys/fs/cgroup$(sed -n 's/^0:://p' /proc/self/cgroup)}"
# A container may see its own group as the top folder.
[ -d "$cgroup" ] || cgroup=/sys/fs/cgroup
cores="$(nproc)"
count="$cores"

# Lowers the count to fit a limit. Arguments: its file, the site's share, a grader's share, and the
# percentage of the limit that they may use.
fit() {
  limit="$(cat "$cgroup/$1" 2>/dev/null)" || return 0
  if [ "$limit" = max ]; then return 0; fi
  fitting=$(((limit / 100 * $4 - $2) / $3))
  if [ "$fitting" -lt "$count" ]; then count="$fitting"; fi
}

# The second name of each pair is for containers with cgroup v1.
for file in memory.max memory/memory.limit_in_bytes; do
  fit $file $SITE_BYTES $GRADER_BYTES $UNPAUSED_PERCENT
done
for file in pids.max pids/pids.max; do fit $file $SITE_THREADS $GRADER_THREADS 100; done
if [ "$count" -lt "$GRADERS_MIN" ]; then count="$GRADERS_MIN"; fi
if [ "$count" -lt "$cores" ]; then echo "$count"; fi
