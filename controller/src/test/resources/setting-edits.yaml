# Edits for SettingEffectsTest, each of the unchanged inventory. A key is a path in the inventory.
# Settings that restart nothing may share an edit. Every other setting needs one of its own.
# FOLDER stands for a temporary folder, DIGEST for that of other content.
clusters:
  - inventory:
      cluster: lab
      components:
        security: {encryption: none}
        jdk: {archive: /dist/jdk.tar.gz}
        kafka:
          version: 4.3.0
          archive: /dist/kafka_2.13-4.3.0.tgz
          listeners: {office: {port: 9097, login: none}}
          plugins: [{file: /dist/reporter.jar}]
        kafka-connect:
          plugins: {files: {archive: /dist/files.tar.gz}}
        metrics: {jmx_agent: {file: /dist/agent.jar}}
        node-exporter: {version: 1.12.0, archive: /dist/node_exporter.tgz}
        baseline: {time: chrony, time_servers: [ntp1]}
      hosts:
        node1: {address: 10.77.0.11, roles: [kafka, kafka-controller, node-exporter], kafka: {id: 0}, kafka-controller: {id: 3000}}
        node2: {address: 10.77.0.12, roles: [kafka-connect]}
    edits:
      - hosts/node1/ssh:
          {user: ops, address: 10.78.0.1, port: 2222, key: id, passphrase: passphrase, password: password, agent: true, host_keys: accept-new,
           known_hosts: known, connect_timeout: 5, config: config,
           bastion: {address: jump, port: 2222, user: ops, key: id, passphrase: passphrase, password: password}}
        sudo: {password: password}
        components/agent: {runtime_jdk: {archive: /dist/agent-jdk.tar.gz}}
      - ssh: {vagrant: FOLDER}
      - components/baseline/firewall: open
        components/baseline/clients: [10.0.0.0/8]
        components/baseline/monitors: [10.0.9.5]
        components/baseline/selinux: permissive
        components/baseline/sysctl: {vm.swappiness: 1}
        components/baseline/transparent_hugepage: never
        components/baseline/limits: {nofile: 9000}
        components/baseline/disks: [{device: /dev/vdb, mount: /data, fs: ext4, options: [nodev]}]
        components/baseline/mounts: [{from: "nas:/team", path: /mnt/team, options: [ro]}]
        components/baseline/repositories: [{name: own, url: "file:///repo", key: "file:///key", suites: [stable], components: [main]}]
        components/baseline/proxy: http://proxy:3128
        components/baseline/packages: [tcpdump]
        components/baseline/modules: [nf_conntrack]
        hosts/node1/baseline/canonical_name: node1.example.com
      - components/baseline/time_servers: [ntp2]
      - components/jdk/download: hosts
        components/kafka/download: hosts
        components/kafka/plugins/0/download: hosts
        components/kafka-connect/download: hosts
        components/kafka-connect/plugins/files/download: hosts
        components/metrics/jmx_agent/download: hosts
        components/metrics/rules: FOLDER/rules.yaml
        components/node-exporter/download: hosts
      - {components/jdk/archive: /new/jdk.tar.gz, components/jdk/sha256: DIGEST}
      - {components/jdk/package: openjdk-17-jre-headless, components/jdk/archive: null}
      - components/kafka/version: 4.3.1
      - {components/kafka/archive: /new/kafka_2.13-4.3.0.tgz, components/kafka/sha256: DIGEST}
      - components/kafka/heap: 2g
      - components/kafka/jvm_options: [-Xss1m]
      - components/kafka/port: 19092
      - components/kafka/listeners/office/port: 9098
      - components/kafka/listeners/office/network: 10.88.0.0/24
      - components/kafka/listeners/office/advertised: kafka.example.com
      - components/kafka/listeners/office/advertised_port: 443
      - components/kafka/log_dirs: [/var/lib/kafka, /data/kafka]
      - components/kafka/rack: a
      - components/kafka/bind: all
      - components/kafka/properties: {num.partitions: 3}
      - {components/kafka/plugins/0/file: /dist/other.jar, components/kafka/plugins/0/sha256: DIGEST}
      - components/kafka/features: "4.2"
        components/kafka/restart: rack
        components/kafka/unprotected: [orders]
        components/kafka/accept: [rsm.config.dir/changed]
        components/kafka/topics:
          orders: {partitions: 3, replicas: 1, min_in_sync: 1, retention: 1d, cleanup: [compact], properties: {segment.ms: 9000}, accept: [retention/1d]}
      - components/kafka-controller/port: 19093
      - components/kafka-controller/heap: 1g
      - components/kafka-controller/jvm_options: [-Xss1m]
      - components/kafka-controller/data_dir: /data/controller
      - components/kafka-controller/properties: {num.io.threads: 4}
      - {components/kafka-connect/version: 4.3.1, components/kafka-connect/archive: /dist/kafka_2.13-4.3.1.tgz}
      - {components/kafka-connect/archive: /new/kafka_2.13-4.3.0.tgz, components/kafka-connect/sha256: DIGEST}
      - components/kafka-connect/port: 8084
      - components/kafka-connect/heap: 2g
      - components/kafka-connect/jvm_options: [-Xss1m]
      - components/kafka-connect/properties: {offset.flush.interval.ms: 1000}
      - {components/kafka-connect/plugins/files/archive: /dist/newer.tar.gz, components/kafka-connect/plugins/files/sha256: DIGEST}
      - components/kafka-connect/connectors:
          shop: {class: org.example.Source, tasks: 2, state: paused, topics: {shop: [write]}, renewal: 2, properties: {topic: shop}}
      - components/kafka-connect/mirrors:
          prod: {from: {brokers: "k1:9092", client: FOLDER/client.properties}, topics: [a*], exclude: [ab], groups: [g], max_lag: 5m, renewal: 2}
      - {components/metrics/jmx_agent/file: /dist/newer.jar, components/metrics/jmx_agent/sha256: DIGEST}
      - components/metrics/kafka_port: 17071
      - components/metrics/controller_port: 17072
      - components/metrics/connect_port: 17073
      - components/node-exporter/version: 1.13.0
      - {components/node-exporter/archive: /new/node_exporter.tgz, components/node-exporter/sha256: DIGEST}
      - components/node-exporter/port: 9101
      - components/viewers/keys: {monitor: FOLDER/monitor.pub}
      - components/node-exporter/arguments: [--collector.systemd]

  - inventory:
      cluster: lab
      components:
        jdk: {archive: /dist/jdk.tar.gz}
        kafka:
          version: 4.4.0
          archive: /dist/kafka_2.13-4.4.0.tgz
          listeners: {office: {port: 9097}, sso: {port: 9098, login: oauth}, domain: {port: 9099, login: kerberos}}
        security:
          encryption: required
          authority: FOLDER/kraft
          users: {mirror: {}}
          oauth: {issuer: "https://login.example.com", audience: kafka}
          kerberos: {realm: EXAMPLE.COM, kdcs: [dc1], keytab: FOLDER/first.keytab}
      hosts:
        node1: {address: 10.77.0.11, roles: [kafka, kafka-controller], kafka: {id: 0}, kafka-controller: {id: 3000}}
        node2: {address: 10.77.0.12, roles: [kafka-connect]}
    edits:
      - components/kafka/listeners/office/login: certificate
      - components/security/scram_port: 19094
      - components/security/mechanisms: [SCRAM-SHA-512, SCRAM-SHA-256, PLAIN]
      - components/security/certificate_port: 19095
      - components/security/controller_port: 19096
      - components/security/oauth/issuer: https://other.example.com
      - components/security/oauth/token_issuer: https://other.example.com
      - components/security/oauth/audience: brokers
      - components/security/oauth/name_claim: client_id
      - components/security/oauth/scope: kafka
        components/security/oauth/token_endpoint: https://login.example.com/token
        components/security/oauth/test_client: {id: test, secret: password}
      - components/security/kerberos/realm: EXAMPLE.ORG
      - components/security/kerberos/kdcs: [dc2]
      - components/security/kerberos/keytab: FOLDER/second.keytab
      - components/security/users:
          ann:
            {login: password, password: password, renewal: 2, administrator: true, topics: {orders: [read]}, groups: [g], transactions: [t], cluster: [describe],
             quota: {write: 1MB/s, read: 1MB/s, request_percentage: 50, controller_mutation_rate: 5}}
          bob: {login: oauth, subject: robert}
        components/security/default_quota: {write: 1MB/s, read: 1MB/s, request_percentage: 50, controller_mutation_rate: 5}
        components/security/other_users: remove
        components/security/unblock: [prod]
      - components/kafka-connect/connectors:
          shop: {class: org.example.Source, topics: {shop: [write]}, renewal: 2}
      - components/kafka-connect/mirrors:
          prod: {from: {inventory: FOLDER/unchanged.yaml, user: mirror}, topics: [a]}

  - inventory:
      cluster: lab
      components:
        jdk: {archive: /dist/jdk.tar.gz}
        zookeeper: {version: 3.8.4, archive: /dist/apache-zookeeper-3.8.4-bin.tgz}
        kafka: {version: 3.9.1, archive: /dist/kafka_2.13-3.9.1.tgz}
        metrics: {jmx_agent: {file: /dist/agent.jar}}
        security: {encryption: both, authority: FOLDER/zookeeper, anonymous: {}}
      hosts:
        node1: {address: 10.77.0.11, roles: [zookeeper, kafka], zookeeper: {id: 1}, kafka: {id: 0}}
        node2: {address: 10.77.0.12, roles: [zookeeper], zookeeper: {id: 2}}
        node3: {address: 10.77.0.13, roles: [zookeeper], zookeeper: {id: 3}}
    edits:
      - components/security/zookeeper_port: 12182
      - components/security/anonymous: {topics: {alerts: [read]}, groups: [g], transactions: [t], cluster: [describe]}
      - components/metrics/zookeeper_port: 17070
      - {components/metrics/jmx_agent/file: /dist/newer.jar, components/metrics/jmx_agent/sha256: DIGEST}

  - inventory:
      cluster: lab
      components:
        security: {encryption: none}
        jdk: {archive: /dist/jdk.tar.gz}
        zookeeper: {version: 3.8.4, archive: /dist/apache-zookeeper-3.8.4-bin.tgz}
        kafka: {version: 3.9.1, archive: /dist/kafka_2.13-3.9.1.tgz}
      hosts:
        node1: {address: 10.77.0.11, roles: [zookeeper, kafka], zookeeper: {id: 1}, kafka: {id: 0}}
        node2: {address: 10.77.0.12, roles: [zookeeper], zookeeper: {id: 2}}
        node3: {address: 10.77.0.13, roles: [zookeeper], zookeeper: {id: 3}}
    edits:
      - {components/jdk/archive: /new/jdk.tar.gz, components/jdk/sha256: DIGEST}
      - {components/jdk/package: openjdk-17-jre-headless, components/jdk/archive: null}
      - components/zookeeper/version: 3.8.6
      - {components/zookeeper/archive: /new/apache-zookeeper-3.8.4-bin.tgz, components/zookeeper/sha256: DIGEST}
      - components/zookeeper/heap: 1g
      - components/zookeeper/jvm_options: [-Xss1m]
      - components/zookeeper/client_port: 12181
      - components/zookeeper/peer_port: 12888
      - components/zookeeper/election_port: 13888
      - components/zookeeper/data_dir: /data/zookeeper
      - components/zookeeper/properties: {snapCount: 5000}
      - components/zookeeper/dynamic_reconfig: true
      - {components/zookeeper/download: hosts, components/zookeeper/unprotected: [node1]}

  - inventory:
      cluster: lab
      components:
        kubeadm: {version: 1.34.1, cluster: {}}
        nfs: {versions: [4], exports: [{path: /share/one, clients: {10.77.0.0/24: [rw]}}]}
        kubernetes-storage: {local: [{storage_class: local, size: 10Gi, path: /data/kafka}]}
        kubernetes-zookeeper: {version: 3.8.4, storage_class: local}
        kubernetes-kafka: {version: 3.9.1, storage_class: local}
        kafka-console: {password: password}
      hosts:
        node1: {address: 10.77.0.11, roles: [kubeadm, nfs], kubeadm: {node: control-plane}}
        node2: {address: 10.77.0.12, roles: [kubeadm, kubernetes-storage, kubernetes-zookeeper, kubernetes-kafka, kafka-console]}
    edits:
      - components/nfs/versions: [3, 4]
      - components/nfs/threads: 32
      - components/nfs/exports: [{path: /share/two, clients: {"*": [ro]}, owner: "1000", group: "1000", mode: "0750"}]
      - components/kubeadm/labels: {disk: fast}
        components/kubeadm/cluster/endpoint: "api.example.com:6443"
        components/kubeadm/cluster/images: [{file: /dist/images.tar, download: hosts}]
      - components/kubeadm/cluster/manifests: {web: {file: /dist/web.yaml, download: hosts, wait: false, accept: [shop/db=1]}}
        components/kubernetes-storage/default_class: local
      - components/kubeadm/cluster/manifests: {lb: {chart: /dist/lb.tgz, namespace: lb, values: {replicas: 2}, skip_crds: true}}
      - components/kubeadm/kubelet: {maxPods: 200}
      - components/kubeadm/runtime_packages: {containerd: 1.7.24}
      - components/kubeadm/kubelet_arguments: {cloud-provider: external}
      - components/kubeadm/cluster/etcd: {arguments: {listen-metrics-urls: "http://0.0.0.0:2381"}}
      - components/kubeadm/cluster/proxy: {mode: nftables}
      - components/kubeadm/cluster/api_server: {arguments: {profiling: "false"}, names: [api.example.com]}
      - components/kubeadm/workloads: true
      - components/kubeadm/at_once: 20%
        components/kubeadm/cluster/endpoint: "10.77.0.100:6443"
        components/kubeadm/cluster/virtual_address: true
      - components/kubeadm/taints: ["kafka=yes:NoSchedule"]
      - components/kubeadm/cluster/network: {file: /dist/network.yaml, download: hosts}
      - components/kubeadm/archives: [{name: helm, archive: /dist/helm.tgz, version: 4.2.0, download: hosts}]
      - components/kubernetes-kafka/version: 3.9.2
      - components/kubernetes-kafka/image: registry/kafka:3.9.1
      - components/kubernetes-kafka/heap: 2g
      - components/kubernetes-kafka/port: 19092
      - components/kubernetes-kafka/node_port: 31092
      - components/kubernetes-kafka/zookeeper: zookeeper:2181/kafka
      - components/kubernetes-kafka/properties: {num.partitions: 3}
      - components/kubernetes-zookeeper/version: 3.8.6
      - components/kubernetes-zookeeper/image: registry/zookeeper:3.8.4
      - components/kubernetes-zookeeper/heap: 1g
      - components/kubernetes-zookeeper/properties: {snapCount: 5000}
      - components/kafka-console/image: registry/kafka-ui:v1.5.0
      - components/kafka-console/node_port: 31080
      - components/kafka-console/brokers: k1:9092
      - components/kafka-console/user: ann
      - components/kafka-console/password: another password
