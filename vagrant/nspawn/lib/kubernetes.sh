# shellcheck shell=bash
# Hosts of the family kubernetes can run containers. They reach no registry, so they start with all images but one. The images are
# created once, and the hosts share their files.
# shellcheck disable=SC2154

programs_download=$(dirname "$here")/kubernetes/download
images_build=$(dirname "$here")/kubernetes/images

is_kubernetes() { [ "$(node_family "$1")" = kubernetes ]; }

has_kubernetes() { [[ ${setting[family]} == kubernetes* ]]; }

kubernetes_programs() { "$programs_download" --path "${setting[kubernetes-version]}"; }

# Prints the tarballs from which images are created.
image_tarballs() {
  local pattern
  for pattern in "$(older_jdk)" "$zookeeper" "$kafka_3" "$kafka_4"; do printf '%s\n' "$tarballs/$(newest "$pattern")"; done
}

# The name contains a digest of everything that the images are created from.
containers_path() {
  local key file
  key=$({
    image_path kubernetes
    kubernetes_programs
    cat "$images_build" "$(dirname "$images_build")/layers.sh"
    for file in $(image_tarballs); do cat "$file.sha512"; done
  } | sha256sum | cut -c1-12)
  printf '%s/containers-%s' "$cache" "$key"
}

containers_ready() {
  local made began=$SECONDS log files
  if [ ! -d "$(kubernetes_programs)" ]; then
    say "downloading Kubernetes (only once)"
    "$programs_download" "${setting[kubernetes-version]}" >/dev/null
  fi
  made=$(containers_path)
  [ ! -d "$made" ] || return 0
  say "creating the container images (only once, takes about half a minute)"
  cache_ready
  log=$cache/containers.log
  mapfile -t files < <(image_tarballs)
  if ! "$images_build" "$made.making" "$(image_path kubernetes)" "$(kubernetes_programs)" "${files[@]}" >"$log" 2>&1; then
    tail -n 20 "$log" >&2
    rm -rf --one-file-system "$made.making"
    die 3 "the container images could not be created" "The end of the output is above, the complete output is in $log."
  fi
  rm -f "$log"
  mv "$made.making" "$made"
  # Each build of the tarballs needs images of its own. Hosts keep their copies of the files.
  find "$cache" -maxdepth 1 -name 'containers-*' -mtime +0 -exec rm -rf --one-file-system {} +
  say "container images created in $((SECONDS - began)) s"
}

# container_disks NODE: creates the directories of containerd and the kubelet, from the host's snapshot if it has one. Containerd never
# writes to existing files except its databases, so the host needs copies only of these.
container_disks() {
  local dir from file
  dir=$(node_dir "$1")
  [ ! -d "$dir/kubelet" ] || return 0
  install -d -m 0755 "$state/nfs"
  from=$(containers_path)
  [ ! -f "$dir/layers" ] || from=$(dirname "$(cut -d: -f1 "$dir/layers")")
  rm -rf --one-file-system "$dir/containerd" "$dir/kubelet.making"
  # The cache may be on another file system.
  cp -a --link "$from/containerd" "$dir" 2>/dev/null || cp -a "$from/containerd" "$dir"
  while IFS= read -r -d '' file; do
    cp -a --remove-destination "$from/containerd/$file" "$dir/containerd/$file"
  done < <(cd "$from/containerd" && find . -name '*.db' -print0)
  if [ -d "$from/kubelet" ]; then cp -a "$from/kubelet" "$dir/kubelet.making"; else install -d -m 0755 "$dir/kubelet.making"; fi
  mv "$dir/kubelet.making" "$dir/kubelet"
}

# kubernetes_shutdown ROOT: processes of pods outlast SIGTERM, and systemd would wait 90 s for them at the end of every shutdown.
kubernetes_shutdown() {
  printf '[Manager]\nDefaultTimeoutStopSec=10s\n' | install -D -m 0644 /dev/stdin "$1/etc/systemd/system.conf.d/lab.conf"
}

# kubernetes_start NODE: prints the last arguments for systemd-nspawn. Containerd needs a plain directory for its overlays, because the
# host's root file system is an overlay itself.
kubernetes_start() {
  printf '%s\n' --kill-signal=SIGRTMIN+3 --capability=all \
    '--system-call-filter=add_key keyctl bpf perf_event_open @mount' --bind="$(node_dir "$1")/containerd:/var/lib/containerd" \
    --bind="$(node_dir "$1")/kubelet:/var/lib/kubelet" --bind="$state/nfs:/srv/nfs" /sbin/lab-init
}

# Prints the address of the default gateway, which does not exist. The kubelet finds its own address through the default route, and
# connections to services need a route.
no_gateway() { host_address $(((1 << (32 - $(prefix))) - 2)); }

# The inventories are as for other hosts, but Kafka and ZooKeeper run in the cluster.
kafka_components_in_pods() {
  cluster_components
  volumes kafka 2Gi
  workload kafka "$kafka_4" 512m 2Gi ', node_port: 30092'
}

zookeeper_components_in_pods() {
  cluster_components
  volumes zookeeper 1Gi kafka 2Gi
  workload zookeeper "$zookeeper" 256m 1Gi
  workload kafka "$kafka_3" 512m 2Gi ', node_port: 30092'
}

kafka_roles_in_pods() { cluster_roles "$1" kubernetes-storage kubernetes-kafka; }

zookeeper_roles_in_pods() { cluster_roles "$1" kubernetes-storage kubernetes-zookeeper kubernetes-kafka; }

# The image of the pause container is the only one to import.
cluster_components() {
  local programs images program
  programs=$(kubernetes_programs) images=$(containers_path)
  printf '  kubeadm:\n    version: %s\n    archives:\n' "$(cat "$programs/version")"
  for program in kubeadm kubelet kubectl; do
    printf '      - {name: %s, archive: %s, sha256: %s}\n' "$program" "$programs/$program" \
      "$(sed -n "s/ .* $program\$//p" "$programs/SHA256SUMS")"
  done
  printf '    cluster:\n      images: [{file: %s, sha256: %s}]\n' "$images/pause.tar" "$(cat "$images/pause.tar.sha256")"
}

# volumes CLASS SIZE…: a directory of each host for each storage class.
volumes() {
  printf '  kubernetes-storage:\n    local:\n'
  while [ $# -gt 0 ]; do
    printf '      - {storage_class: %s, size: %s, path: /data/%s}\n' "$1" "$2" "$1"
    shift 2
  done
}

# workload NAME PATTERN HEAP SIZE [MORE]: in the version of the newest tarball of that name, from which the image was created.
workload() {
  printf '  kubernetes-%s: {version: %s, heap: %s, storage_class: %s, size: %s%s}\n' \
    "$1" "$(tarball_version "$(newest "$2")")" "$3" "$1" "$4" "${5:-}"
}

# cluster_roles NODE ROLE…: the first host is the control plane.
cluster_roles() {
  printf ', roles: [kubeadm%s]' "$(printf ', %s' "${@:2}")"
  [ "$1" != node1 ] || printf ', kubeadm: {node: control-plane}'
}
