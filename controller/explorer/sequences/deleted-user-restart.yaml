# Brokers that start after a user was deleted still know the other users.
world: kafka-4-tls
check: DATA
steps:
  - {kind: users, edits: {security/users/shop: null}, run: install}
  - {kind: restart, run: restart}
