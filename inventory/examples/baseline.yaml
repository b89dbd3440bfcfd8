# Settings of the machines themselves: firewall, SELinux, clock, kernel, disks. What is not set stays
# unchanged.
cluster: lab

ssh:
  user: vagrant
  key: ~/.ssh/id_ed25519

components:
  baseline:
    firewall: open                  # if firewalld runs, open the ports that the roles need
    clients: [10.0.0.0/8]           # clients of Kafka outside the cluster
    selinux: enforcing
    time: chrony
    time_servers: [10.0.0.1]        # default: the distribution's servers
    sysctl: {vm.swappiness: 1, vm.max_map_count: 262144}
    transparent_hugepage: madvise
    limits: {nofile: 100000}
  jdk:
    archive: /srv/dist/jdk-25.tar.gz
  kafka:
    version: 4.4.0
    archive: /srv/dist/kafka_2.13-4.4.0.tgz
    log_dirs: [/data/kafka]
  kafka-controller:
    data_dir: /data/kafka-controller

hosts:
  node1:
    address: 10.77.0.11
    roles: [kafka, kafka-controller]
    kafka: {id: 0}
    kafka-controller: {id: 3000}
    baseline:
      disks:
        - {device: /dev/disk/by-id/virtio-data, mount: /data}   # a blank disk is formatted with xfs
