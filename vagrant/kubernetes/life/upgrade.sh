# shellcheck shell=bash
# An upgrade with three control planes that stops three times, and the restore of its snapshot as in docs/guides/kubernetes-upgrades.md.
# shellcheck disable=SC2154

# A budget keeps the pod of the worker, for the ten minutes of a drain.
step_drain() {
  kubectl create poddisruptionbudget witness --selector app=witness --min-available 1
  want version="$to" images="$("$here/control-plane-images" "$to")"
  ends_with 3 'node4 drained.*witness' install --yes
  nodes_are node{1,2,3}" v$to" "node4 v$from"
}

# The worker dies while it is drained. By its next boot, its copy of the signing key has expired, and it lacks the package lists.
step_upgrade() {
  local key=/etc/apt/keyrings/groundwork-kubernetes/key.asc
  kubectl create configmap after-the-snapshot
  { eventually 300 is_cordoned node4 && lab kill node4 && kubectl delete poddisruptionbudget witness; } &
  ends_with 4 node4 install --yes
  wait $!
  lab start node4
  on node4 "cp $shared/packages/expired.key $key; rm /var/lib/apt/lists/*_Packages*"
  install_and_plan
  on node4 "cmp $shared/packages/Release.key $key"
  nodes_are node{1,2,3,4}" v$to"
  on node4 'apt-mark showhold' | diff - <(printf '%s\n' kubeadm kubectl kubelet)
}

is_cordoned() { kubectl get node "$1" | grep SchedulingDisabled; }

step_restore() {
  local node
  on node1 "cp /var/lib/groundwork/etcd-snapshots/before-$to.db $shared/etcd.db"
  for node in $planes; do on "$node" 'mv /etc/kubernetes/manifests/*.yaml /root'; done
  for node in $planes; do
    eventually 180 on "$node" '! pgrep "^(etcd|kube-apiserver)"'
    on "$node" 'mv /var/lib/etcd /var/lib/etcd.before-restore'
    # shellcheck disable=SC2086 # one word for each
    restore_etcd "$shared/etcd.db" "$node" $planes
  done
  for node in $planes; do on "$node" 'mv /root/*.yaml /etc/kubernetes/manifests'; done
  for node in $planes node4; do on "$node" 'systemctl restart kubelet'; done
  eventually 180 nodes_are node{1,2,3,4}" v$to"
  kubectl get configmap after-the-snapshot --ignore-not-found | diff - /dev/null
  kubectl delete poddisruptionbudget witness
  on node1 "kubeadm upgrade apply v$to --yes"
  install_and_plan
  kubectl get daemonset -n kube-system kube-proxy -o wide | grep -F "kube-proxy:v$to"
  kubectl get configmap -n kube-system kubeadm-config -o yaml | grep -F "kubernetesVersion: v$to"
}
