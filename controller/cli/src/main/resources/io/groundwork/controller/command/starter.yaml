# The inventory: all machines, and what to install on each. Replace the values marked <...>, then run:
#   groundwork validate -i hosts.yaml    checks this file only
#   groundwork check -i hosts.yaml       checks whether the machines meet the requirements
#   groundwork plan -i hosts.yaml        shows what would change, and changes nothing
#   groundwork install -i hosts.yaml     applies the changes and verifies them; can be repeated at any time

# The name of the cluster, for messages and reports.
cluster: lab

# How to log in. To override a setting for one host, write it in that host's block.
ssh:
  user: <user>                       # root, or a user with sudo rights
  key: ~/.ssh/id_ed25519             # or: password: "${env:SSH_PASSWORD}", or: agent: true
  host_keys: strict                  # accepts only keys in known_hosts; accept-new also accepts unknown keys
  # config: ~/.ssh/config            # uses the aliases, users, keys and jump hosts that ssh uses
# sudo: {password: "${env:SUDO_PASSWORD}"}   # only if sudo asks for a password

# Archives: a path, a file: URL or an https: URL. Add the sha512 (or sha256) digest that the publisher
# states, unless a .sha512 file is next to the archive.
components:
  baseline:
    firewall: open                   # where firewalld runs, opens the ports for these hosts and for clients
    # clients: [192.0.2.0/24]        # your applications' networks; needs a running firewalld, which admits none without them
  jdk:
    archive: <path or URL of a JDK 25 tarball>   # 17 for Kafka before 4.2
  kafka:
    version: <such as 4.4.0>
    archive: <path or URL of kafka_2.13-VERSION.tgz>
    heap: 1g
    # topics: {orders: {partitions: 6}}
    # properties: {num.partitions: 3, default.replication.factor: 3}
  kafka-controller:                  # keeps the cluster's metadata; version and archive are those of kafka
    heap: 512m
  security:
    encryption: required             # TLS, and every client logs in
    users:                           # 'groundwork client NAME' writes a user's login
      admin: {administrator: true}
      # orders: {topics: {orders: [read, write]}, groups: [orders-*]}
# For a cluster that has Kafka 3 with ZooKeeper, write a block zookeeper (version, archive) instead of kafka-controller,
# and for each host: roles: [zookeeper, kafka], zookeeper: {id: 1}, kafka: {id: 1}

# The machines. The name before the colon is written to /etc/hosts on all machines. The address is where
# the other machines reach its services. Ids belong to the data: never change them later. Brokers and controllers need
# different ids. Use three or five controllers, or one for a lab; more hosts need only the role kafka.
hosts:
  node1: {address: <address>, roles: [kafka, kafka-controller], kafka: {id: 1}, kafka-controller: {id: 3001}}
  node2: {address: <address>, roles: [kafka, kafka-controller], kafka: {id: 2}, kafka-controller: {id: 3002}}
  node3: {address: <address>, roles: [kafka, kafka-controller], kafka: {id: 3}, kafka-controller: {id: 3003}}
