cluster: streams

ssh:
  user: deploy
  key: ~/.ssh/id_ed25519

components:
  kubeadm:
    version: 1.34.1
    cluster: {}
  kubernetes-storage:
    local:
      - {storage_class: kafka-local, size: 50Gi, path: /data/kafka}
  kubernetes-kafka:
    version: 4.4.0
    heap: 2g
    storage_class: kafka-local
    size: 50Gi
  kafka-console: {}

hosts:
  node1:
    address: 10.77.0.21
    roles: [kubeadm, kubernetes-storage, kubernetes-kafka]
    kubeadm: {node: control-plane}
  node2: {address: 10.77.0.22, roles: [kubeadm, kubernetes-storage, kubernetes-kafka]}
  node3: {address: 10.77.0.23, roles: [kubeadm, kubernetes-storage, kubernetes-kafka, kafka-console]}
