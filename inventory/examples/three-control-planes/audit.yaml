# Logs who reads or changes a Secret, without its content.
apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - {level: Metadata, resources: [{resources: [secrets]}]}
