# With other_users: remove, a run that may not remove an ACL does not wait until it is gone.
world: "kafka-4-tls"
check: "REFUSAL"
steps:
- kind: "users"
  edits:
    security/other_users: "remove"
    security/users/shop/topics:
      orders:
      - "read"
  run: "install --limit node2"
- kind: "reboot"
  run: "reboot --limit node3 --boot-timeout 2m"
