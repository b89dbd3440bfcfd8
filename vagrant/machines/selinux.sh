# shellcheck shell=bash
# The host node2. It serves NFS to node3, first without SELinux. Its next system has SELinux, and gets a broker.
# shellcheck disable=SC2154

# An old XFS and btrfs are on logical volumes, on an array of two partitions. A third partition stays blank.
step_volumes() {
  echo security=apparmor >"$directory/nodes/node2/kernel-options"
  lab reboot node2
  on node2 'printf ",700M\n,700M\n,\n" | sfdisk -q /dev/vdb; udevadm settle
    mdadm --create /dev/md/data --run --level=0 --raid-devices=2 /dev/vdb1 /dev/vdb2
    vgcreate data /dev/md/data; lvcreate -L 400M -n old data; lvcreate -L 200M -n other data
    mkfs.xfs -q -m crc=0 -L old /dev/data/old; mkfs.btrfs -q -L other /dev/data/other'
  want disks='{label: old, mount: /srv/old}, {label: other, mount: /srv/other}'
  groundwork install --yes
  on node3 "mkdir -p /mnt/3 /mnt/4; mount -t nfs -o vers=3 $(address node2):$share /mnt/3; mount -t nfs4 $(address node2):$share /mnt/4
    echo kept >/mnt/4/file"
  on node3 'pgrep -a rpc.statd' | grep -F -- '--port 20050'
}

# The program reads from the terminal. The new system has not activated the volumes. The client keeps its mounts.
step_reinstall() {
  install /dev/stdin "$directory/program" <<END
#!/bin/bash -eu
read -r answer
[ "\$answer" = ready ]
rm "$directory/nodes/node2/kernel-options"
lab() { "$vagrant/nspawn/lab" --name $name "\$@"; }
lab reimage node2
ssh-keygen -lf "$directory/nodes/node2/host_key.pub" | cut -d' ' -f2 >"\$GROUNDWORK_HOST_KEY_FILE"
echo "\$GROUNDWORK_ADDRESS \$(cat "$directory/nodes/node2/host_key.pub")" >"$directory/new_host"
ssh -F /dev/null -i "$directory/id_ed25519" -o UserKnownHostsFile="$directory/new_host" "root@\$GROUNDWORK_ADDRESS" \
  'restorecon -RF -e /srv/repo / && vgchange -an data && mdadm --stop --scan'
END
  ends_with 2 'XFS version 4' reinstall --dry-run --limit node2
  echo ready | script -qec "$vagrant/../groundwork reinstall -i $directory/check.yaml --with $directory/program --limit node2 --yes </dev/tty | cat" /dev/null |
    tee "$directory/output"
  grep -F 'relabelling the data' "$directory/output"
  on node2 "! ls -Z $share/file | grep unlabeled_t"
  on node3 'grep kept /mnt/4/file /mnt/3/file'
}

is_locked() { on node2 "grep -F :\$(stat -c %i $share/other) /proc/locks"; }

# The server waits for its disk, and the client takes its lock again.
step_reboot() {
  on node3 'touch /mnt/3/other; systemd-run flock /mnt/3/other sleep infinity'
  eventually 150 is_locked
  ends_with 0 'connected now: node3' reboot --limit node2 --yes
  eventually 150 is_locked
  on node2 '! journalctl -b -u nfs-server | grep data-gone'
  on node3 'grep kept /mnt/4/file /mnt/3/file'
}

# Debian's policy locks the agent out at first, and denies the ports of NFS version 3.
step_enforcing() {
  on node3 'pkill -x flock; pkill -x sleep; umount -l /mnt/3'
  want brokers=yes versions=4 disks="$disks, {device: /dev/disk/by-id/virtio-data-part3, mount: /data}"
  arm_jdk='' ends_with 4 'node3 .*aarch64' install --yes
  ends_with 3 'the node has reverted the change' install --yes
  on node2 'setsebool -P allow_execmem=on nfs_export_all_rw=on'
  groundwork install --yes
  on node2 getenforce | grep -x Enforcing
  groundwork plan
}

# SELinux is permissive during the start: Debian's policy denies fapolicyd the call with which it watches the mounts.
restart_fapolicyd() {
  on node2 'setenforce 0; systemctl restart fapolicyd'
  eventually 120 on node2 "journalctl _SYSTEMD_INVOCATION_ID=\$(systemctl show -P InvocationID fapolicyd) | grep 'Starting to listen'"
  on node2 'setenforce 1'
}

add_advised_rules() {
  on node2 "$(grep -oE "printf 'allow[^&]*&& fagenrules --load" "$directory/output" | tail -n 1 | sed 's/\\\\/\\/')"
  restart_fapolicyd
}

# fapolicyd gets the rules with which EL ships it, and then those that Groundwork advises.
step_fapolicyd() {
  on node2 'cp /usr/share/fapolicyd/sample-rules/{10,20,21,30,40,41,42,70,72,95}-* /etc/fapolicyd/rules.d'
  restart_fapolicyd
  ends_with 4 'fapolicyd runs on the node' check --limit node2 --output json
  add_advised_rules
  groundwork restart --limit node2 --yes
}
