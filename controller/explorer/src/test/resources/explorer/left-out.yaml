# What no step generates, by reason. A name that ends with .* covers all settings below it.
settings:
  No world has Kubernetes or NFS, which need other hosts and other clients:
    [kubeadm.*, kubernetes-kafka.*, kubernetes-zookeeper.*, kubernetes-storage.*, kafka-console.*, pulsar.*, nfs.*, baseline.mounts.*]
  They choose how Groundwork reaches a host, and leave nothing in the cluster:
    [ssh.*, sudo.*, agent.*]
  They are other ways to write the values of other settings:
    [groups, variables, secrets]
  Containers share the kernel, the clock and the disks of this machine:
    [baseline.sysctl, baseline.modules, baseline.transparent_hugepage, baseline.selinux, baseline.time, baseline.time_servers, baseline.disks.*]
  No service of the cluster uses this name:
    [baseline.canonical_name]
  The hosts have no package repository and no firewalld:
    [baseline.repositories.*, baseline.packages, baseline.internet.*, baseline.firewall, baseline.clients, baseline.monitors]
  The archives are local files with their digests beside them:
    [baseline.proxy, jdk.download, jdk.sha256, jdk.sha512, kafka.download, kafka.sha256, kafka.sha512,
     zookeeper.download, zookeeper.sha256, zookeeper.sha512, kafka-connect.download, kafka-connect.sha256, kafka-connect.sha512,
     kafka.plugins.download, kafka.plugins.sha256, kafka.plugins.sha512,
     metrics.jmx_agent.download, metrics.jmx_agent.sha256, metrics.jmx_agent.sha512]
  All worlds keep Java 17, on which each of their releases runs:
    [jdk.archive, jdk.package]
  They need a company's CA, OAuth provider, KDC or database:
    [security.certificates, security.oauth.*, security.kerberos.*, security.users.subject, kafka-connect.plugins.*]
  The clients that check the messages need their default rights at the plain port:
    [security.anonymous.*]
  The source of the standby has no TLS:
    [kafka-connect.mirrors.from.user, kafka-connect.mirrors.from.client, security.unblock]
  They share no state with Kafka:
    [node-exporter.*, playbook.*, metrics.rules, viewers.*]
commands:
  The checks run them:
    [verify, status, client]
  They change no host:
    [check, console, logs, validate, bundle, manifests, metrics, requests, facts, kubeconfig, report, history, init, adopt, explain, schema, completion, manual]
  They create labs:
    [lab, demo]
  It does only what the user's own command does:
    [exec, kafka]
