cluster: streams

ssh:
  user: deploy
  key: ~/.ssh/id_ed25519

components:
  kubeadm:
    version: 1.29.6
    cluster: {}
  nfs:
    exports:
      - {path: /nfs_share/k8s/kafka/pv1, owner: "1000", group: "1000", clients: {10.9.0.0/24: [rw, sync, no_subtree_check, no_root_squash]}}
      - {path: /nfs_share/k8s/kafka/pv2, owner: "1000", group: "1000", clients: {10.9.0.0/24: [rw, sync, no_subtree_check, no_root_squash]}}
      - {path: /nfs_share/k8s/kafka/pv3, owner: "1000", group: "1000", clients: {10.9.0.0/24: [rw, sync, no_subtree_check, no_root_squash]}}
      - {path: /nfs_share/k8s/zookeeper/pv1, owner: "1000", group: "1000", clients: {10.9.0.0/24: [rw, sync, no_subtree_check, no_root_squash]}}
      - {path: /nfs_share/k8s/zookeeper/pv2, owner: "1000", group: "1000", clients: {10.9.0.0/24: [rw, sync, no_subtree_check, no_root_squash]}}
      - {path: /nfs_share/k8s/zookeeper/pv3, owner: "1000", group: "1000", clients: {10.9.0.0/24: [rw, sync, no_subtree_check, no_root_squash]}}
  kubernetes-storage:
    nfs:
      - {storage_class: kafka-nfs-storage, size: 10Gi, below: /nfs_share/k8s/kafka}
      - {storage_class: zookeeper-nfs-storage, size: 10Gi, below: /nfs_share/k8s/zookeeper}
  kubernetes-zookeeper:
    version: 3.8.6
    client_port: 32181
    storage_class: zookeeper-nfs-storage
  kubernetes-kafka:
    version: 3.9.2
    port: 39092
    node_port: 30092
    storage_class: kafka-nfs-storage
    properties: {min.insync.replicas: 2}

hosts:
  storage1: {address: 10.9.0.5, roles: [nfs, kubernetes-storage]}
  cp1: {address: 10.9.0.10, roles: [kubeadm], kubeadm: {node: control-plane}}
  w1: {address: 10.9.0.11, roles: [kubeadm, kubernetes-zookeeper, kubernetes-kafka]}
  w2: {address: 10.9.0.12, roles: [kubeadm, kubernetes-zookeeper, kubernetes-kafka]}
  w3: {address: 10.9.0.13, roles: [kubeadm, kubernetes-zookeeper, kubernetes-kafka]}
