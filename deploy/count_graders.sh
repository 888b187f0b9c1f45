#!/bin/sh
# Prints how many graders fit the limits of this container or service, or nothing if one for each
# core fits:
#   deploy/count_graders.sh [CGROUP_FOLDER]
set -eu
SITE_BYTES=1000000000
SITE_THREADS=256
# Two gradings of up to 500 MB, 300 MB of paused ones, and the child processes that wait for a job.
GRADER_BYTES=1500000000
GRADER_THREADS=256
GRADERS_MIN=2

[ -r /proc/self/cgroup ] || [ $# -gt 0 ] || exit 0
cgroup="${1:-/sys/fs/cgroup$(sed -n 's/^0:://p' /proc/self/cgroup)}"
# A container may see its own group as the top folder.
[ -d "$cgroup" ] || cgroup=/sys/fs/cgroup
cores="$(nproc)"
count="$cores"

# Lowers the count to fit a limit. Arguments: its file, the site's share, and a grader's share.
fit() {
  limit="$(cat "$cgroup/$1" 2>/dev/null)" || return 0
  if [ "$limit" = max ]; then return 0; fi
  fitting=$(((limit - $2) / $3))
  if [ "$fitting" -lt "$count" ]; then count="$fitting"; fi
}

# The second name of each pair is for containers with cgroup v1.
for file in memory.max memory/memory.limit_in_bytes; do fit $file $SITE_BYTES $GRADER_BYTES; done
for file in pids.max pids/pids.max; do fit $file $SITE_THREADS $GRADER_THREADS; done
if [ "$count" -lt "$GRADERS_MIN" ]; then count="$GRADERS_MIN"; fi
if [ "$count" -lt "$cores" ]; then echo "$count"; fi
