# A user who returns with an older inventory does not get the former password.
world: kafka-4-tls
check: CREDENTIALS
steps:
  - {kind: users, edits: {security/users/shop: null}, run: install}
  - {kind: go back, edits: {security/users/shop: {topics: {orders: [read, write]}, groups: [shop-*]}}, run: install}
