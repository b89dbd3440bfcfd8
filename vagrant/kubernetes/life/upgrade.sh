# shellcheck shell=bash
# An upgrade with three control planes that is interrupted, and a restore of etcd on all three.
# shellcheck disable=SC2154

# A budget keeps the pod of the worker, which dies while it is drained. By its next boot, its copy of the signing key has expired,
# and it lacks the package lists.
step_upgrade() {
  local key=/etc/apt/keyrings/groundwork-kubernetes/key.asc run
  kubectl create poddisruptionbudget witness --selector app=witness --min-available 1
  want version="$to" images="$("$here/control-plane-images" "$to")"
  ends_with 4 node4 install --yes --output json &
  run=$!
  eventually 1200 grep -E 'waiting: .*node4 drained.*witness' "$directory/output"
  diff <(printf '%s\n' node{1,2,3}" v$to Ready" "node4 v$from Ready,SchedulingDisabled") <(nodes)
  lab kill node4
  kubectl delete poddisruptionbudget witness
  wait $run
  lab start node4
  on node4 "cp $shared/packages/expired.key $key; rm /var/lib/apt/lists/*_Packages*"
  install_and_plan
  on node4 "cmp $shared/packages/Release.key $key"
  nodes_are node{1,2,3,4}" v$to"
  on node4 'apt-mark showhold' | diff - <(printf '%s\n' kubeadm kubectl kubelet)
}

step_restore() {
  groundwork backup -o "$directory/life.tar.gpg"
  kubectl create configmap after-the-backup
  groundwork restore "$directory/life.tar.gpg" --etcd --yes
  nodes_are node{1,2,3,4}" v$to"
  kubectl get configmap after-the-backup --ignore-not-found | diff - /dev/null
  install_and_plan
}
