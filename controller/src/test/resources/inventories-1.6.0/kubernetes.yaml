# Settings of Kubernetes that version 1.6.0 added.
cluster: k8s

components:
  kubeadm:
    version: 1.34.3
    at_once: 20%
    runtime_packages: {containerd: 1.7.27}
    kubelet_arguments: {v: "2"}
    cluster:
      etcd: {arguments: {quota-backend-bytes: "4294967296"}}
      manifests:
        lb: {chart: "https://example.com/metallb-0.15.3.tgz", namespace: metallb, skip_crds: true, values: {speaker: {logLevel: warn}}}
        shop: {file: "https://example.com/shop.yaml", accept: [shop/db=1]}

hosts:
  node1: {address: 10.77.0.11, roles: [kubeadm], kubeadm: {node: control-plane}}
