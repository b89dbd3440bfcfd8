# shellcheck shell=bash
# An upgrade with three control planes that stops three times, and a restore of etcd on all three.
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
  groundwork backup -o "$directory/life.tar.gpg"
  kubectl create configmap after-the-backup
  groundwork restore "$directory/life.tar.gpg" --etcd --yes
  nodes_are node{1,2,3,4}" v$to"
  kubectl get configmap after-the-backup --ignore-not-found | diff - /dev/null
  install_and_plan
}
