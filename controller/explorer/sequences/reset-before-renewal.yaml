# A cluster that is deleted while its keys are due for renewal can be installed again.
world: "kafka-4-tls"
check: "STUCK"
steps:
- kind: "delete the cluster"
  edits:
    security/renewal: "60"
  run: "reset --delete-data prod"
