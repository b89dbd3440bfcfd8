# Groundwork reaches the ZooKeeper of Kafka's tarball, which has only TLS 1.2. The final recovery installs the edit.
world: adopted-zookeeper
steps:
  - kind: begin encryption
    edits:
      security: {encryption: required, authority: authority, users: {explorer: {administrator: true, password: password-of-the-explorer}}}
