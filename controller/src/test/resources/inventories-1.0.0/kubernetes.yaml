cluster: k8s

ssh:
  user: vagrant
  key: ~/.ssh/id_ed25519

components:
  kubeadm:
    version: 1.29.6

hosts:
  cp1: {address: 10.77.0.21, roles: [kubeadm], kubeadm: {node: control-plane}}
  w1: {address: 10.77.0.22, roles: [kubeadm]}
  w2: {address: 10.77.0.23, roles: [kubeadm]}
  w3: {address: 10.77.0.24, roles: [kubeadm]}
