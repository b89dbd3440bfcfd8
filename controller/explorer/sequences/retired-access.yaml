# ACLs and credentials that were taken away stay away, also after a killed run and with an older inventory.
world: kafka-4-tls
steps:
  - kind: ACLs
    edits: {security/users/audit/administrator: false, security/users/audit/topics: {arch*: [write, alter_configs]}, security/users/audit/transactions: [shop-*]}
  - kind: credentials of users
    edits: {security/users/shop/renewal: 10, security/users/audit/renewal: 10}
    run: install <plan>
  - {kind: retention, edits: {kafka/topics/archive/retention: 1d}, run: install}
  - kind: go back
    edits: {kafka/topics/archive/retention: 7d, security/users/shop/renewal: null, security/users/audit: null}
    fault: {type: KILL, host: node1, event: 2}
    run: install
