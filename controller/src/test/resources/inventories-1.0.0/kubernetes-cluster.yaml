cluster: k8s

ssh:
  user: vagrant
  key: ~/.ssh/id_ed25519

components:
  kubeadm:
    version: 1.36.4
    repository: {url: "https://pkgs.k8s.io/core:/stable:/v1.36/deb/"}
    cluster:
      pod_network: 10.244.0.0/16
      service_network: 10.96.0.0/16

hosts:
  cp1: {address: 10.77.0.21, roles: [kubeadm], kubeadm: {node: control-plane}}
  w1: {address: 10.77.0.22, roles: [kubeadm], kubeadm: {labels: {disk: ssd}}}
  w2: {address: 10.77.0.23, roles: [kubeadm]}
  w3: {address: 10.77.0.24, roles: [kubeadm]}
