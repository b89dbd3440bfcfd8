# From three bare machines to Kafka 4 on Kubernetes, with volumes on their own disks, and a web console;
# see docs/guides/kubernetes-workloads.md.
cluster: streams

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
    cluster: {}                           # create a cluster, with the defaults for its networks
  kubernetes-storage:
    local:                                # a volume on each host with the role
      - {storage_class: kafka-local, size: 50Gi, path: /data/kafka}
  kubernetes-kafka:                       # a broker on each host with the role
    version: 4.4.0
    heap: 2g
    storage_class: kafka-local
    size: 50Gi
    # node_port: 30092                    # for clients outside, without TLS or a login; else only pods can connect
  kafka-console:                          # read-only; groundwork client --console writes its login
    image: ghcr.io/kafbat/kafka-ui:v1.5.1

hosts:
  node1:
    address: 10.77.0.21
    roles: [kubeadm, kubernetes-storage, kubernetes-kafka]
    kubeadm: {node: control-plane}
  node2: {address: 10.77.0.22, roles: [kubeadm, kubernetes-storage, kubernetes-kafka]}
  node3: {address: 10.77.0.23, roles: [kubeadm, kubernetes-storage, kubernetes-kafka, kafka-console]}
