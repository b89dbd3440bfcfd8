# Pulsar on three nodes of a Kubernetes cluster that run nothing else; see docs/guides/pulsar.md.
cluster: messages

ssh:
  user: deploy
  key: ~/.ssh/id_ed25519

components:
  kubeadm:
    version: 1.37.4
    repository:
      url: "https://pkgs.k8s.io/core:/stable:/v{minor}/{format}/"
      key: "https://pkgs.k8s.io/core:/stable:/v1.38/deb/Release.key"
    docker_repository:                  # has containerd for dnf and yum; not used with apt
      url: "https://download.docker.com/linux/{el}/$releasever/$basearch/stable"
      key: "https://download.docker.com/linux/{el}/gpg"
    archives:
      - name: helm                      # installs Pulsar; for the processor of the control plane
        archive: https://get.helm.sh/helm-v4.3.3-linux-amd64.tar.gz
        sha256: 6cdf79e68da335e67f615c89c9ff090ff4733dbfef5ee8fd5f93ffbdd7460656
    cluster: {}
  pulsar:
    directory: /data/pulsar               # volumes for ZooKeeper (20Gi), journal and ledgers (50Gi each)
    dedicated: true                       # taint: dedicated=pulsar:NoSchedule
    manager: true                         # web console, with its database

hosts:
  cp1: {address: 10.77.0.31, roles: [kubeadm], kubeadm: {node: control-plane}}
  w1: {address: 10.77.0.32, roles: [kubeadm, pulsar]}
  w2: {address: 10.77.0.33, roles: [kubeadm, pulsar]}
  w3: {address: 10.77.0.34, roles: [kubeadm, pulsar]}
