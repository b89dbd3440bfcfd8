# The table of contents: which component, in which order, on which hosts ("all": on all that have it).
# What the services need of your own playbooks comes earlier: docs/guides/playbooks.md.
plays:
  - {play: Machines, component: baseline, hosts: all}
  - {play: Names, component: hosts, hosts: all}
  - {play: Viewers, component: viewers, hosts: all}
  - {play: NFS, component: nfs, hosts: all}
  - {play: Metrics of the machines, component: node-exporter, hosts: all}
  - {play: Java, component: jdk, hosts: all}
  - {play: Metrics of the services, component: metrics, hosts: all}
  - {play: Encryption and accounts, component: security, hosts: all}
  - {play: ZooKeeper, component: zookeeper, hosts: all}
  - {play: Controllers, component: kafka-controller, hosts: all}
  - {play: Kafka, component: kafka, hosts: all}
  - {play: Kafka Connect, component: kafka-connect, hosts: all}
  - {play: Kubernetes, component: kubeadm, hosts: all}
  - {play: Volumes on Kubernetes, component: kubernetes-storage, hosts: all}
  - {play: ZooKeeper on Kubernetes, component: kubernetes-zookeeper, hosts: all}
  - {play: Kafka on Kubernetes, component: kubernetes-kafka, hosts: all}
  - {play: Kafka's console, component: kafka-console, hosts: all}
  - {play: Pulsar, component: pulsar, hosts: all}
  - {play: Your own playbooks, component: playbook, hosts: all}
