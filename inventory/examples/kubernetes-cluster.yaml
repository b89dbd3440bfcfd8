# A Kubernetes cluster with one control plane and three workers on Debian or Ubuntu; see docs/guides/kubernetes.md.
cluster: k8s

ssh:
  user: vagrant
  key: ~/.ssh/id_ed25519

components:
  kubeadm:
    version: 1.37.4                     # exact version of kubelet, kubeadm and kubectl; the packages are held
    repository:
      url: "https://pkgs.k8s.io/core:/stable:/v{minor}/{format}/"
      key: "https://pkgs.k8s.io/core:/stable:/v1.38/deb/Release.key"
    cluster:
      pod_network: 10.244.0.0/16        # both networks must not overlap with those of your machines
      service_network: 10.96.0.0/16
      # By default, the nodes route to one another's pods. For a pod network such as Calico, Flannel or Cilium:
      # network: {file: calico.yaml, sha256: ...}
      # For several control planes: your load balancer, or a free address with virtual_address: true.
      # endpoint: 10.77.0.20:6443

hosts:
  cp1: {address: 10.77.0.21, roles: [kubeadm], kubeadm: {node: control-plane}}
  w1: {address: 10.77.0.22, roles: [kubeadm], kubeadm: {labels: {disk: ssd}}}
  w2: {address: 10.77.0.23, roles: [kubeadm]}
  w3: {address: 10.77.0.24, roles: [kubeadm]}
