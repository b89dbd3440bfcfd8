# shellcheck shell=bash
# The manual steps of docs/guides/rebuild-kubernetes.md.
# shellcheck disable=SC2154

# reimage NODE: gives it a new system, and accepts its new host key.
reimage() {
  lab reimage "$1"
  sed -i "/^$(address "$1") /d" "$directory/known_hosts"
  echo "$(address "$1") $(cut -d' ' -f1,2 "$directory/nodes/$1/host_key.pub")" >>"$directory/known_hosts"
}

step_only_plane() {
  groundwork backup -o "$directory/life.tar.gpg"
  reimage node1
  ends_with 3 node1 install --yes
  groundwork restore "$directory/life.tar.gpg" --etcd --yes
  install_and_plan
  kubectl get deployment witness
}

step_endpoint() {
  local node map former=$endpoint
  keep_address node1
  want endpoint="$(virtual_address):6443"
  for map in kube-system/kubeadm-config kube-system/kube-proxy kube-public/cluster-info; do
    kubectl get configmap -n "${map%/*}" "${map#*/}" -o yaml | sed "s/$former/$endpoint/" | kubectl replace -f -
  done
  kubectl get configmap -n kube-system kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}' >"$directory/nfs/cluster.yaml"
  on node1 "rm /etc/kubernetes/pki/apiserver.{crt,key}; kubeadm init phase certs apiserver --config $shared/cluster.yaml; pkill kube-apiserver"
  for node in node1 node4; do on $node "sed -i s/$former/$endpoint/ \$(ls /etc/kubernetes/*.conf | grep -E 'kubelet|admin'); systemctl restart kubelet"; done
  eventually 120 kubectl rollout restart daemonset -n kube-system kube-proxy
  install_and_plan
  groundwork verify
}

# One of two control planes gets a new system.
step_second_plane() {
  keep_address node2
  want planes='node1 node2'
  groundwork install --yes
  eventually 60 kubectl drain node2 --ignore-daemonsets
  on node2 'kubeadm reset --force'
  kubectl delete node node2
  reimage node2
  keep_address node2
  install_and_plan
}
