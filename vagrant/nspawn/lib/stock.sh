# shellcheck shell=bash
# What Red Hat's installer leaves on a host of the family rpm: its name, its repository and, on request, its partitions.
# shellcheck disable=SC2154

is_stock() { [ "$(node_family "$1")" = rpm ]; }

has_small_root() { [ "${setting[small-root]}" = yes ] && is_stock "$1"; }

# stock_host NODE ROOT
stock_host() {
  stock_names "$1" "$2"
  stock_repository "$2"
  ! has_small_root "$1" ||
    printf 'UUID=%s /home ext4 defaults 0 0\n' "$(blkid -p -s UUID -o value "$(system_disk "$1")p2")" >>"$2/etc/fstab"
  [ "${setting[cis]}" = no ] || "$recipes/harden" "$2"
}

# stock_names NODE ROOT: the lab has no name server, so a full name stands in /etc/hosts.
stock_names() {
  local kinds
  IFS=, read -ra kinds <<<"${setting[hostname]}"
  cat >"$2/etc/hosts" <<'END'
127.0.0.1   localhost localhost.localdomain localhost4 localhost4.localdomain4
::1         localhost localhost.localdomain localhost6 localhost6.localdomain6
END
  if [ "${kinds[$(((${1#node} - 1) % ${#kinds[@]}))]}" = localhost ]; then
    echo localhost.localdomain >"$2/etc/hostname"
    return
  fi
  echo "$1.lab.test" >"$2/etc/hostname"
  echo "$(node_address "$1") $1.lab.test $1" >>"$2/etc/hosts"
}

# stock_repository ROOT: the distribution's own repository. CentOS 7's list of mirrors has a name that no longer resolves.
stock_repository() {
  local source=baseurl=file:///srv/repo/baseos
  repository_wanted || return 0
  [ "${setting[dead-mirrors]}" = no ] || source='mirrorlist=http://mirrorlist.lab.invalid/?repo=baseos'
  printf '%s\n' '[baseos]' 'name=BaseOS' "$source" gpgcheck=1 gpgkey=file:///srv/repo/RPM-GPG-KEY-lab >"$1/etc/yum.repos.d/centos.repo"
}

system_disk() { losetup --noheadings --output NAME --associated "$(node_dir "$1")/system.img"; }

# small_root_mount NODE: one sparse disk, with 4 GiB for a copy of the root image and 60 GiB for /home.
small_root_mount() {
  local dir disk gib=$((2 << 20))
  dir=$(node_dir "$1")
  truncate -s 65G "$dir/system.img"
  disk=$(losetup --find --show --partscan "$dir/system.img")
  (
    # The kernel keeps the device for as long as it is mounted.
    trap 'losetup --detach "$disk"' EXIT
    addpart "$disk" 1 2048 $((4 * gib))
    addpart "$disk" 2 $((5 * gib)) $((60 * gib))
    if [ ! -f "$dir/made" ]; then
      mke2fs -qF -t ext4 -d "$(image_path rpm)" "${disk}p1"
      mke2fs -qF -t ext4 -T largefile -J size=16 "${disk}p2"
    fi
    mount -o noinit_itable "${disk}p1" "$dir/root"
    mount -o noinit_itable "${disk}p2" "$dir/root/home"
  )
}
