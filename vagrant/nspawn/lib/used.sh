# shellcheck shell=bash
# Hosts that have had a life: see packages/use.
# shellcheck disable=SC2154

used_packages=(docker.io chrony nfs-kernel-server)

used_path() { printf '%s/used-%s' "$cache" "$({ image_path kubernetes; echo "${used_packages[*]}"; } | sha256sum | cut -c1-12)"; }

used_packages_ready() {
  local made
  made=$(used_path)
  [ ! -d "$made" ] || return 0
  say "downloading the packages of used hosts (only once)"
  install -d "$made.making/debs"
  downloads "$made.making" "$(image_path kubernetes)/var/lib/dpkg/status" "${used_packages[@]}" >/dev/null ||
    die 3 "the packages could not be downloaded" "See apt's output above."
  mv "$made.making" "$made"
}

nodes_use() {
  local node dir
  for node in "${nodes[@]}"; do
    dir=$(node_dir "$node")
    [ ! -d "$dir/root/srv/team" ] || continue
    cp -r "$(used_path)/debs" "$dir/root/var/tmp"
    cp "$(kubernetes_programs)/kubeadm" "$dir/root/usr/local/bin"
    inside "$node" env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin bash -c "$(cat "$recipes/use")" </dev/null >"$dir/use.log" 2>&1 ||
      die 3 "$node could not be made a used host: $(tail -n 5 "$dir/use.log")" "See $dir/use.log."
  done
}
