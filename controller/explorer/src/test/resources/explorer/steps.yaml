# The kinds of steps. docs/development/explorer.md describes the fields.

# Topics
- name: add or unlist a topic
  weight: 2
  edits:
    - {kafka/topics/extra: {partitions: 2, replicas: 3, min_in_sync: 2, cleanup: compact}}
    - {kafka/topics/extra: null, kafka/topics/archive: null}
- name: topic settings
  weight: 2
  edits:
    - {kafka/topics/orders/partitions: 5}
    - {kafka/topics/orders/partitions: 2}
    - {kafka/topics/orders/properties/max.message.bytes: 2000000}
    - {kafka/topics/orders/min_in_sync: 3, kafka/unprotected: [orders]}
- name: retention
  weight: 2
  when: [kafka/topics/archive]
  edits:
    - {kafka/topics/archive/retention: 1d}
    - {kafka/topics/archive/retention: 1d, kafka/topics/archive/accept: [retention/1d]}
    - {kafka/topics/archive/retention: forever}
    - {kafka/topics/archive/cleanup: compact}
- name: retention of offsets
  edits:
    - {kafka/properties/offsets.retention.minutes: 1440}
    - {kafka/properties/offsets.retention.minutes: 1440, kafka/accept: [offsets.retention.minutes/1440]}
    - {kafka/properties/offsets.retention.minutes: null, kafka/accept: null}
- name: replicas
  edits:
    - {kafka/topics/orders/replicas: 2, kafka/topics/orders/min_in_sync: 1}
    - {kafka/topics/orders/replicas: 3, kafka/topics/orders/min_in_sync: 2}

# Brokers
- name: broker settings
  edits:
    - {kafka/heap: 448m}
    - {kafka/logging/levels: {org.apache.kafka.clients: WARN}}
    - {kafka/logging: {size: 5m, keep: 2, gc: true, directory: /var/log/kafka-moved}}
    - {/hosts/<host>/kafka/heap: 416m}
    - {kafka/jvm_options: [-Xss768k]}
    - {kafka/properties/num.network.threads: 2}
    - {kafka/properties/log.retention.hours: 200}
    - {kafka/properties/log.retention.hours: 24}
    - {kafka/plugins: [{file: "<artifact:org.jspecify:jspecify:1.0.0>"}]}
- name: broker that cannot start
  alone: true
  edits:
    - {kafka/heap: 900g}
    - {kafka/jvm_options: ["-XX:+NoSuchOption"]}
    - {kafka/properties/metric.reporters: no.such.Reporter}
- name: log directories
  edits:
    - {/hosts/<host>/kafka/log_dirs: [/var/lib/kafka, /data/2]}
    - {/hosts/<host>/kafka/log_dirs: [/data/2]}
- name: client port
  when: ["!security/users"]
  edits:
    - {kafka/port: 9192}
    - {kafka/listeners/office: {port: 9097, network: <subnet>, advertised: "{host}", advertised_port: 9097, login: none}}
- name: racks
  when: ["!/hosts/node4"]
  edits:
    - {kafka/restart: rack, /hosts/node1/kafka/rack: a, /hosts/node2/kafka/rack: a, /hosts/node3/kafka/rack: b}
- name: interfaces
  edits: [{kafka/bind: all}, {kafka/bind: address}]
- name: identity
  alone: true
  edits:
    - {/hosts/<host>/kafka/id: 7}
    - {/cluster: other}
    - {kafka/adopted: true}
- name: settings of adoption
  when: [kafka/adopted]
  edits:
    - {kafka/adopted: null, zookeeper/adopted: null}
    - {kafka/combined: true}
    - {kafka/properties/delete.topic.enable: false}
- name: wrong address
  alone: true
  when: ["!/hosts/node4"]
  edits: [{/hosts/<host>/address: <node4>}]
- name: rename
  when: [/cluster=prod]
  edits: [{/cluster: other}]
  commands: [install --renamed-from prod]
- name: machine settings
  edits:
    - {baseline/limits: {nofile: 65536}}
    - {metrics: {jmx_agent: {file: "<artifact:io.prometheus.jmx:jmx_prometheus_javaagent:1.0.1>"}}}
- name: metrics ports
  when: [metrics]
  edits:
    - {metrics/kafka_port: 7171, metrics/controller_port: 7172, metrics/zookeeper_port: 7170, metrics/connect_port: 7173}
    - {metrics: null}
- name: Kafka 4 version
  when: ["!zookeeper"]
  edits:
    - {kafka/version: 4.2.2, kafka/archive: "<kafka:4.2.2>"}
    - {kafka/features: "4.2"}

# Metadata
- name: controller settings
  when: [kafka-controller]
  edits:
    - {kafka-controller/heap: 288m}
    - {kafka-controller/logging/levels: {org.apache.kafka.clients: WARN}}
    - {kafka-controller/logging: {size: 5m, keep: 2, gc: true, directory: /var/log/kafka-controller-moved}}
    - {kafka-controller/jvm_options: [-Xss768k]}
    - {kafka-controller/properties/num.io.threads: 2}
- name: controller place
  alone: true
  when: [kafka-controller]
  edits:
    - {/hosts/<host>/kafka-controller/data_dir: /data/controller}
    - {kafka-controller/data_dir: /data/controller}
    - {/hosts/<host>/kafka-controller/port: 9193}
    - {kafka-controller/port: 9193}
    - {/hosts/<host>/kafka-controller/id: 3007}
- name: ZooKeeper settings
  when: [zookeeper]
  edits:
    - {zookeeper/heap: 288m}
    - {zookeeper/logging/levels: {org.apache.kafka.clients: WARN}}
    - {zookeeper/logging: {size: 5m, keep: 2, gc: true, directory: /var/log/zookeeper-moved}}
    - {zookeeper/jvm_options: [-Xss768k], zookeeper/unprotected: [<host>]}
    - {zookeeper/properties/maxClientCnxns: 80}
    - {zookeeper/version: 3.8.4, zookeeper/archive: "<zookeeper:3.8.4>"}
- name: ZooKeeper place
  alone: true
  when: [zookeeper]
  edits:
    - {zookeeper/data_dir: /data/zookeeper}
    - {/hosts/<host>/zookeeper/client_port: 2281}
    - {/hosts/<host>/zookeeper/peer_port: 2988}
    - {zookeeper/election_port: 3988}
    - {/hosts/<host>/zookeeper/id: 7}
    - {kafka/chroot: /other}
    - {zookeeper/adopted: true}
- name: dynamic reconfiguration
  when: [zookeeper, "!security/users"]
  edits: [{zookeeper/dynamic_reconfig: true}]
- name: begin the migration
  alone: true
  weight: 3
  when: [kafka/metadata=zookeeper]
  part: migrating
- name: leave the migration
  alone: true
  weight: 8
  when: [kafka/metadata=migrating]
  edits: [{kafka/metadata: zookeeper}, {kafka/metadata: kraft}]
- name: upgrade to Kafka 4
  alone: true
  weight: 8
  when: [kafka/metadata=kraft, zookeeper, "!/hosts/node4"]
  part: kraft
  edits:
    - {kafka/version: <kafka-4-version>, kafka/archive: <kafka-4>, kafka/metadata: null, kafka/properties/zookeeper.session.timeout.ms: null,
       zookeeper: null, /hosts/node1/zookeeper: null, /hosts/node2/zookeeper: null, /hosts/node3/zookeeper: null}

# Security
- name: begin encryption
  alone: true
  when: ["!security/users", "!kafka-connect"]
  part: tls
  edits: [{security/encryption: both}, {security/encryption: required}]
- name: encryption
  alone: true
  when: [security/users]
  edits:
    - {security/encryption: both}
    - {security/encryption: none}
    - {security/encryption: required, /hosts/<host>/accept: [unencrypted-clients]}
    - {security: null}
    - {security/authority: another-authority}
- name: TLS ports
  when: [security/users]
  edits:
    - {security/scram_port: 9194}
    - {security/mechanisms: [SCRAM-SHA-512, SCRAM-SHA-256, PLAIN]}
    - {security/certificate_port: 9195}
    - {security/controller_port: 9196}
    - {security/zookeeper_port: 2282}
- name: ACLs
  weight: 4
  when: [security/users/shop, security/users/audit]
  edits:
    - {security/users/shop/topics: {orders: [read]}}
    - {security/users/shop/topics: {arch*: [write, alter_configs]}, security/users/shop/transactions: [shop-*]}
    - {security/users/shop/groups: [billing], security/users/shop/cluster: [describe]}
    - {security/users/audit/administrator: false, security/users/audit/topics: {archive: [read]}}
- name: users
  weight: 3
  when: [security/users]
  edits:
    - {security/users/shop: null}
    - {security/users/audit: null}
    - {security/users/guest: {topics: {orders: [read]}}}
    - {security/other_users: remove}
- name: credentials of users
  weight: 3
  when: [security/users/shop, security/users/audit]
  edits:
    - {security/users/shop/renewal: <number>}
    - {security/users/audit/renewal: <number>}
    - {security/users/shop/password: password-of-step-<number>}
    - {security/users/audit/login: password}
- name: keys of hosts
  when: [security/users]
  edits: [{security/renewal: <number>}]
- name: quotas
  when: [security/users/shop]
  edits:
    - {security/users/shop/quota: {write: 5MB/s, read: 5MB/s, request_percentage: 200, controller_mutation_rate: 10}}
    - {security/default_quota: {write: 9MB/s, read: 9MB/s, request_percentage: 400, controller_mutation_rate: 50}}

# Connect
- name: worker settings
  weight: 2
  when: [kafka-connect]
  edits:
    - {kafka-connect/heap: 416m}
    - {kafka-connect/logging/levels: {org.apache.kafka.clients: WARN}}
    - {kafka-connect/logging: {size: 5m, keep: 2, gc: true, directory: /var/log/kafka-connect-moved}}
    - {kafka-connect/port: 8183}
    - {kafka-connect/jvm_options: ["-XX:TieredStopAtLevel=1", -Xss768k]}
    - {kafka-connect/properties/offset.flush.interval.ms: 4000}
    - {kafka-connect/properties/exactly.once.source.support: enabled}
    - {kafka-connect/version: 3.9.1, kafka-connect/archive: "<connect:3.9.1>"}
    - {/hosts/node2/roles: [kafka, kafka-controller, kafka-connect]}
- name: connector settings
  weight: 4
  when: [kafka-connect/connectors/sink]
  edits:
    - {kafka-connect/connectors/sink/state: stopped}
    - {kafka-connect/connectors/sink/tasks: 2}
    - {kafka-connect/connectors/sink/class: NoSuchSink}
    - {kafka-connect/connectors/sink/properties/api.key: key-<number>}
    - {kafka-connect/connectors/sink: null}
- name: accounts of Connect
  weight: 2
  when: [security/users, kafka-connect/connectors/sink, kafka-connect/mirrors/east]
  edits:
    - {kafka-connect/connectors/sink/topics: {orders: [read], archive: [read]}}
    - {kafka-connect/connectors/sink/renewal: <number>}
    - {kafka-connect/mirrors/east/renewal: <number>}
- name: mirror settings
  weight: 6
  when: [kafka-connect/mirrors/east]
  edits:
    - {kafka-connect/mirrors/east/topics: [books]}
    - {kafka-connect/mirrors/east/exclude: [loans]}
    - {kafka-connect/mirrors/east/groups: [readers-*], kafka-connect/mirrors/east/max_lag: 20m}
    - {kafka-connect/mirrors/east/names: prefixed}
    - {kafka-connect/mirrors/east/from: {brokers: "<node5>:9092"}}
    - {kafka-connect/mirrors/east/from: {inventory: hosts.yaml}}
- name: connector commands
  weight: 2
  when: [kafka-connect]
  commands: [restart --connector sink, remove --connector sink, remove --topic groundwork-connect-offsets, remove --topic groundwork-mirrors.internal]
- name: remove the mirror
  when: [kafka-connect/mirrors/east]
  edits: [{kafka-connect/mirrors: null}]
  commands: [remove --mirror east]
- name: failover
  weight: 10
  after: 8
  when: [kafka-connect/mirrors/east]
  commands: [failover east, failover east, failover east --gone]
- name: lose the source
  weight: 4
  after: 8
  when: [kafka-connect/mirrors/east]
  fault: {type: POWER, host: node5}
  commands: [failover east --gone]

# Hosts
- name: add a broker
  weight: 2
  when: ["!/hosts/node4", "!kafka/restart"]
  edits: [{/hosts/node4: {address: <node4>, roles: [kafka], kafka: {id: 4}}}]
- name: add a controller
  when: ["!/hosts/node4", "!zookeeper"]
  edits: [{/hosts/node4: {address: <node4>, roles: [kafka-controller], kafka-controller: {id: 3003}}}]
- name: add a ZooKeeper member
  when: ["!/hosts/node4", zookeeper]
  edits: [{/hosts/node4: {address: <node4>, roles: [zookeeper], zookeeper: {id: 4}}}]
- name: unlist a host
  when: [/hosts/node4]
  edits: [{/hosts/node4: null}]
- name: remove a host
  weight: 5
  when: [/hosts/node4]
  commands: [remove --host node4, remove --host node4 --delete-data node4]
  then: {/hosts/node4: null}
- name: add a broker with a controller
  when: ["!/hosts/node4", "!kafka/restart", "!zookeeper"]
  edits: [{/hosts/node4: {address: <node4>, roles: [kafka, kafka-controller], kafka: {id: 4}, kafka-controller: {id: 3003}}}]
- name: add a broker with a ZooKeeper member
  when: ["!/hosts/node4", "!kafka/restart", zookeeper]
  edits: [{/hosts/node4: {address: <node4>, roles: [kafka, zookeeper], kafka: {id: 4}, zookeeper: {id: 4}}}]
- name: remove the role of a controller
  weight: 8
  when: [/hosts/node4/kafka, /hosts/node4/kafka-controller]
  commands: [remove --host node4 --role kafka-controller, remove --host node4 --role kafka-controller --delete-data node4]
  then: {/hosts/node4/roles: [kafka], /hosts/node4/kafka-controller: null}
- name: remove the role of a broker
  weight: 5
  when: [/hosts/node4/kafka, /hosts/node4/kafka-controller]
  commands: [remove --host node4 --role kafka, remove --host node4 --role kafka --delete-data node4]
  then: {/hosts/node4/roles: [kafka-controller], /hosts/node4/kafka: null}
- name: remove the role of a ZooKeeper member
  weight: 5
  when: [/hosts/node4/kafka, /hosts/node4/zookeeper]
  commands: [remove --host node4 --role zookeeper]
  then: {/hosts/node4/roles: [kafka], /hosts/node4/zookeeper: null}
- name: remove the role of a worker
  weight: 5
  when: [/hosts/node2/roles/2=kafka-connect]
  commands: [remove --host node2 --role kafka-connect]
  then: {/hosts/node2/roles: [kafka, kafka-controller]}
- name: remove a role that is needed
  when: ["!/hosts/node4"]
  commands: [remove --host <host> --role kafka, remove --host <host> --role kafka-controller, remove --host <host> --role zookeeper]
- name: remove a host that is needed
  when: ["!/hosts/node4"]
  commands: [remove --host <host>, remove --host <host> --gone]
- name: lose a host
  weight: 2
  when: [/hosts/node4]
  fault: {type: LOSS, host: node4}
  commands: [remove --host node4 --gone]
  then: {/hosts/node4: null}
- name: wipe a host
  weight: 2
  fault: {type: WIPE, host: <host>}
  commands: ["rebuild --host <host> --host-key <host-key:<host>>", install]

# Commands
- {name: install, weight: 2, commands: [install, install <plan>]}
- {name: save a plan, commands: [plan --out <plan>]}
- {name: back up, weight: 2, commands: [backup -o <backup>]}
- {name: restore, weight: 8, follows: back up, commands: [restore <backup> --definitions]}
- {name: needless recovery, commands: [recover, recover --gone <host>]}
- {name: restart, commands: [restart, restart --limit <host>, restart --only kafka]}
- {name: reboot, commands: [reboot --limit <host> --boot-timeout 2m, reboot --run true --if-needed]}
- {name: stop, weight: 2, commands: [stop, stop --limit <host>, stop --only kafka]}
- {name: start, commands: [start, start --limit <host>]}
- {name: rebalance, commands: [rebalance, rebalance --by bytes]}
- {name: rebuild, commands: [rebuild --host <host>]}
- {name: reinstall, commands: [reinstall --with <reimage> --boot-timeout 3m, reinstall --with <reimage> --boot-timeout 3m --limit <host>]}
- {name: reset, commands: [reset, reset --only kafka, reset --limit <host>]}
- {name: hand back, weight: 4, when: [kafka/adopted], commands: [reset, reset, reset --no-hand-back]}
# A new cluster can begin neither in a migration nor with a take-over.
- {name: delete the cluster, when: ["!kafka/metadata=migrating", "!kafka/metadata=kraft", "!kafka/adopted"], commands: [reset --delete-data prod]}
- {name: remove a topic, commands: [remove --topic archive], then: {kafka/topics/archive: null}}
- {name: remove a topic in use, commands: [remove --topic orders, remove --topic __consumer_offsets]}

# Faults before a command. The generator adds those during a command.
- {name: host is off, fault: {type: POWER, host: <host>}, commands: [install, restart, rebalance, start]}
- {name: disk is unmounted, weight: 2, fault: {type: UNMOUNT, host: <host>}, commands: [install, start, restart, rebuild --host <host>]}
- {name: data is emptied, weight: 2, fault: {type: EMPTY, host: <host>}, commands: [install, start, rebuild --host <host>]}
- {name: quorum is lost, weight: 2, fault: {type: LOST_QUORUM, host: <host>}, commands: [recover, recover, install, start]}
- {name: broker is stopped, fault: {type: STOP, host: <host>}, commands: [install, start, restart]}
- {name: broker is frozen, fault: {type: FREEZE, host: <host>}, commands: [install, restart, restart --only kafka --limit <host>]}
- {name: broker crashes, fault: {type: CRASH, host: <host>}, commands: [install, restart, rebalance]}
- {name: file is damaged, weight: 2, fault: {type: DAMAGE, host: <host>}, commands: [install, start, rebuild --host <host>]}
# The fault copies neither system users nor a former installation.
- {name: host is cloned, weight: 2, when: ["!kafka-connect", "!kafka/adopted"], fault: {type: CLONE, host: <host>}, commands: [install, start, restart, rebuild --host <host>]}
- {name: connections are rejected, fault: {type: REJECT, host: <host>}, commands: [install, restart, rebalance]}
- {name: large packets are lost, fault: {type: MTU, host: <host>}, commands: [install, restart --limit <host>]}
- name: share group reads
  when: [kafka/version=<kafka-4-version>, "!kafka/features", "!kafka/metadata", kafka/topics/archive]
  fault: {type: SHARE_GROUP, host: <host>}
  commands: [remove --topic archive, remove --topic archive, restart]
- {name: disk is full, fault: {type: FULL_DISK, host: <host>}, edits: [{kafka/properties/queued.max.requests: 5<number>}], commands: [install]}
- {name: file edited by hand, fault: {type: FILE_EDIT, host: <host>}, commands: [install, restart --limit <host>]}
- {name: topic edited by hand, fault: {type: TOPIC_EDIT, host: <host>}, commands: [install, rebalance]}
