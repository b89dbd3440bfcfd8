# An ACL that the inventory takes away is removed, also if nothing else changes.
world: "kafka-4-tls"
check: "ACCESS"
steps:
- kind: "ACLs"
  edits:
    security/users/shop/topics:
      orders:
      - "read"
  run: "install"
