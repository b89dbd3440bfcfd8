# Three control planes behind a virtual address, with an audit log and a Deployment from a private registry.
# See docs/guides/kubernetes-control-planes.md.
cluster: k8s

ssh:
  user: vagrant
  key: ~/.ssh/id_ed25519

secrets:
  registry: [printenv, REGISTRY_PASSWORD]

components:
  baseline: {firewall: open, clients: [10.77.0.0/24]}   # needs a running firewalld
  kubeadm:
    version: 1.37.4
    repository:
      url: "https://pkgs.k8s.io/core:/stable:/v{minor}/{format}/"
      key: "https://pkgs.k8s.io/core:/stable:/v1.38/deb/Release.key"
    # docker_repository:                # needed with dnf and yum, for containerd
    #   url: "https://download.docker.com/linux/{el}/$releasever/$basearch/stable"
    #   key: "https://download.docker.com/linux/{el}/gpg"
    workloads: true                     # there are no workers
    kubelet: {maxPods: 150}
    registries:
      registry.example.com: {user: robot, password: "${secret:registry}", test_image: "shop:1"}
    cluster:
      endpoint: "10.77.0.100:6443"      # a free address of the hosts' subnet
      virtual_address: true
      api_server:
        files: [audit.yaml]
        arguments:
          audit-policy-file: audit.yaml
          audit-log-path: /var/log/kubernetes/audit.log
          audit-log-maxbackup: "5"
      manifests:
        shop: {file: shop.yaml}

hosts:
  node1: {address: 10.77.0.11, roles: [kubeadm], kubeadm: {node: control-plane}}
  node2: {address: 10.77.0.12, roles: [kubeadm], kubeadm: {node: control-plane}}
  node3: {address: 10.77.0.13, roles: [kubeadm], kubeadm: {node: control-plane}}
