# shellcheck shell=bash
# Snapshots: the disks of all hosts as they were when these were stopped in order. Nothing is copied: a snapshot is a read-only
# layer, and each host writes into a new one above it. The lab's folder operator, if there is one, is saved and restored with them.
# shellcheck disable=SC2154

snapshot_dir() { printf '%s/snapshots/%s' "$state" "$1"; }

# snapshot_make STATE
snapshot_make() {
  local snapshot node dir began=$SECONDS
  snapshot=$(snapshot_dir "$1")
  [ ! -d "$snapshot" ] || die 5 "lab '$name' already has a snapshot '$1'" "Choose another name."
  for node in "${nodes[@]}"; do
    ! is_vm "$node" || die 5 "$node is a virtual machine" "Snapshots support only containers."
    ! has_small_root "$node" || die 5 "$node has a disk of its own" "For snapshots, leave out --small-root."
  done
  class_data_keep "${nodes[0]}"
  java_services_stop
  nodes_stop
  install -d "$snapshot.making"
  for node in "${nodes[@]}"; do
    dir=$(node_dir "$node")
    unmount_below "$dir"
    install -d "$snapshot.making/$node"
    mv "$dir/upper" "$snapshot.making/$node/upper"
    ! is_kubernetes "$node" || mv "$dir/containerd" "$dir/kubelet" "$snapshot.making/$node"
    cp "$dir/host_key.pub" "$snapshot.making/$node/host_key.pub"
    [ ! -f "$dir/family" ] || cp "$dir/family" "$snapshot.making/$node"
    printf '%s%s' "$snapshot/$node/upper" "$([ ! -f "$dir/layers" ] || printf ':%s' "$(cat "$dir/layers")")" >"$snapshot.making/$node/layers"
    cp "$snapshot.making/$node/layers" "$dir/layers"
  done
  [ ! -d "$state/operator" ] || cp -a "$state/operator" "$snapshot.making"
  mv "$snapshot.making" "$snapshot"
  nodes_start
  say "snapshot '$1' of ${#nodes[@]} hosts created in $((SECONDS - began)) s"
}

# snapshot_restore STATE: hosts that were added since go.
snapshot_restore() {
  local snapshot node dir began=$SECONDS
  snapshot=$(snapshot_dir "$1")
  [ -d "$snapshot" ] || die 5 "lab '$name' has no snapshot '$1'" "Create it with: lab snapshot $1. Existing snapshots: $(find "$state/snapshots" -mindepth 1 -maxdepth 1 -printf '%f ' 2>/dev/null)"
  nodes_kill
  for node in "${nodes[@]}"; do
    dir=$(node_dir "$node")
    unmount_below "$dir"
    if [ ! -d "$snapshot/$node" ]; then
      rm -rf --one-file-system "$dir"
      setting[count]=$((setting[count] - 1))
      continue
    fi
    rm -rf --one-file-system "$dir/upper" "$dir/work" "$dir/containerd" "$dir/kubelet" "$dir/family"
    [ ! -f "$snapshot/$node/family" ] || cp "$snapshot/$node/family" "$dir"
    cp "$snapshot/$node/host_key.pub" "$snapshot/$node/layers" "$dir"
  done
  rm -rf --one-file-system "$state/operator"
  [ ! -d "$snapshot/operator" ] || cp -a "$snapshot/operator" "$state"
  settings_write
  name_nodes
  nodes_start
  inventory_write
  say "${#nodes[@]} hosts restored from snapshot '$1' in $((SECONDS - began)) s"
}
