#!/bin/sh
# Describes a machine for init --inspect, one fact a line. It only reads. The arguments are host names to resolve.
# It is sent as one line to any login shell: every command ends with a semicolon, and none has a backslash or an exclamation mark.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; LC_ALL=C; export PATH LC_ALL;
echo "cores $(nproc)";
grep "^MemTotal:" /proc/meminfo | { read -r _ kib _; echo "memory $((kib * 1024))"; };
grep -sx "[0-9]*" /sys/fs/cgroup/memory.max | sed "s/^/memory /";
[ -e /sys/fs/cgroup/cgroup.controllers ] || echo "cgroup 1";
ip -o address show scope global 2>/dev/null | while read -r _ _ _ address _; do echo "address ${address%/*}"; done;
for name; do
  timeout 10 getent ahosts "$name" | while read -r address _; do echo "resolves $name $address"; done;
done;

grep -qszxE "kafka[.]Kafka|io[.]confluent[.].*SupportedKafka" /proc/[0-9]*/cmdline && echo "runs kafka";
grep -qszxE "org[.]apache[.]zookeeper[.]server[.].*Main" /proc/[0-9]*/cmdline && echo "runs zookeeper";
firewall-cmd --list-all 2>/dev/null | grep " target: " | grep -qv ACCEPT && echo "firewalld filters";
grep -s "^name=" /var/lib/groundwork/cluster | sed "s/^name=/cluster /";

space() { df -Pk "$1" | tail -n 1 | { read -r _ _ _ kib _ point; echo "$((kib * 1024)) $point"; }; };
# Whether every user may pass through a directory and its parents.
is_open() {
  while [ -n "$1" ]; do
    case $(stat -c %a "$1") in *[1357]) set -- "${1%/*}";; *) return 1;; esac;
  done;
};
# Whether a mount and its content outlast a boot. cloud-init marks the scratch disks of clouds.
is_permanent() {
  [ "$1" = / ] || [ "$2" = zfs ] || [ -e /run/systemd/container ] ||
    grep -sE "^[[:space:]]*[^#[:space:]]+[[:space:]]+$1/?[[:space:]]" /etc/fstab | grep -qvE "noauto|comment=cloudconfig" ||
    grep -qsxF "Where=$1" /etc/systemd/system/*.wants/*.mount;
};
echo "default $(space /var/lib)";
while read -r _ path type options _; do
  case $type in xfs|ext3|ext4|btrfs|zfs) [ -d "$path" ] || continue;; *) continue;; esac;
  state=USABLE;
  is_open "$path" || state=CLOSED;
  is_permanent "$path" "$type" || state=TEMPORARY;
  case $options in ro|ro,*) state=READ_ONLY;; esac;
  echo "mount $state $(space "$path")";
done </proc/self/mounts;

vgs --noheadings --nosuffix --units b -o vg_free,vg_name 2>/dev/null | while read -r free group; do echo "group $free $group"; done;

lsblk -dnbrpo NAME,TYPE,RO,RM,SIZE 2>/dev/null | while read -r disk type readonly removable size; do
  case "$disk $type $readonly$removable" in /dev/zram*) continue;; *" disk 00"|*" loop 00") ;; *) continue;; esac;
  [ "$(lsblk -nr "$disk" 2>/dev/null | wc -l)" = 1 ] || continue;
  [ "$(head -c 1048576 "$disk" 2>/dev/null | cksum)" = "$(head -c 1048576 /dev/zero | cksum)" ] || continue;
  blkid -p "$disk" >/dev/null 2>&1;
  [ $? = 2 ] || continue;
  stable=$disk;
  for link in /dev/disk/by-path/* /dev/disk/by-id/*; do [ "$(readlink -f "$link")" = "$disk" ] && stable=$link; done;
  echo "blank $size $stable";
done;
