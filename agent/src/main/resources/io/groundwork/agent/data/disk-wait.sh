#!/bin/sh
# Written by Groundwork. disk-wait UNIT waits for the disks with the unit's data and logs, starts the unit, and ends.
unit=$1
record=${2:-/var/lib/groundwork/data}
# Lists have one entry a line.
IFS='
'
set -f

recorded() { awk -F '\t' -v unit="$unit" '$3 == unit && $4 == "used" { print $9 }' "$record"; }

# A newer systemctl quotes a name that has an escape, such as "my\\x2ddisk.mount".
required() {
  systemctl show -p Requires "$unit" | grep -o '[^= "]*[.]mount' | sed 's/\\\\/\\/g' |
    while read -r name; do systemctl show -p Where -- "$name"; done | sed -n 's/^Where=//p'
}

needed() { { recorded; required; } | grep '^/.' | sort -u; }
mounts=$(needed)

missing() {
  for mount in $mounts; do
    systemctl --quiet is-active "$mount" || printf '%s\n' "$mount"
  done
}

# systemd does not repeat a mount that has failed. One that no unit asks for is left to the operator.
mount_again() {
  set --
  for mount in $(missing); do
    if systemctl show -p WantedBy -p RequiredBy "$mount" | grep -q '=.'; then set -- "$@" "$mount"; fi
  done
  [ $# = 0 ] || systemctl start "$@"
}

late=$(missing)
# A disk may have come between the failed start and this script.
[ -n "$late" ] || [ "$(systemctl is-active "$unit")" = inactive ] || exit 0
for mount in $late; do
  echo "disk-wait: $unit waits for $mount"
done
while [ -n "$(missing)" ]; do
  sleep 10
  # The unit may have been started with another directory since.
  ! systemctl --quiet is-active "$unit" || mounts=$(needed)
  mount_again
done
# This job mode never cancels a stop or a shutdown.
exec systemctl --no-block --job-mode=fail start "$unit"
