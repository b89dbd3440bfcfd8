# More mechanisms and moved logs arrive in spite of a killed run, and the cluster then equals a new one.
world: kafka-4-tls
steps:
  - kind: TLS ports
    edits:
      security/mechanisms: [SCRAM-SHA-512, SCRAM-SHA-256, PLAIN]
      kafka/logging: {size: 5m, keep: 2, gc: true, directory: /var/log/kafka-moved}
    fault: {type: KILL, host: node2, event: 12}
    run: install
  - kind: broker settings
    edits: {kafka/logging/levels: {org.apache.kafka.clients: WARN}, security/users/shop/renewal: 10}
    run: install
