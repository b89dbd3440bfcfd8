# shellcheck shell=bash
# Three brokers of Kafka 4, with secrets and certificates from Vault, Keycloak's tokens through HAProxy, and Samba's tickets.
# shellcheck disable=SC2154

three_install() {
  new_lab 3
  sed '/^  kafka-controller:/,$d' hosts.yaml >site.yaml
  cat >>site.yaml <<END
    topics: {orders: {partitions: 3, replicas: 3}}
    listeners:
      sso: {port: 9098, login: oauth, advertised: kafka.example.test}
      realm: {port: 9099, login: kerberos, advertised: "{host}.example.test"}
  kafka-controller: {heap: 256m}
  security:
    encryption: required
    certificates: certificates
    oauth:
      issuer: https://$company:8443/realms/prod
      audience: kafka
      name_claim: client_id
      authority: $state/first.crt
      test_client: {id: kafka-check, secret: "\${secret:check}"}
    kerberos: {realm: EXAMPLE.TEST, kdcs: [$company], keytab: "$state/root/srv/{host}.keytab"}
    users:
      alice: {password: "\${secret:alice}", administrator: true}
      orders: {login: oauth, topics: {orders: [read, write]}}
      etl: {login: kerberos, topics: {orders: [read, write]}}
secrets:
  check: [vault, kv, get, -mount=secret, -field=check, kafka]
  alice: [vault, kv, get, -mount=secret, -field=alice, kafka]
hosts:
  node1: {address: $network.11, roles: [kafka, kafka-controller], kafka-controller: {id: 3000},
    kafka: {id: 0, listeners: {sso: {advertised_port: 19091}}}}
  node2: {address: $network.12, roles: [kafka], kafka: {id: 1, listeners: {sso: {advertised_port: 19092}}}}
  node3: {address: $network.13, roles: [kafka], kafka: {id: 2, listeners: {sso: {advertised_port: 19093}}}}
END
  certificates
  vault_token=revoked expect 5 'cannot be read.*permission denied' groundwork install --yes
  files alice
  files orders --secret-file "$state/secret"
  files etl --keytab "$state/root/srv/etl.keytab"
  apply 'kafka/node3.example.test@EXAMPLE.TEST could not be checked'
  expect 0 written kcat_writes alice
  expect 1 '^$' grep -rl -e 'from Vault' -f "$state/secret" "$state/groundwork"
}

three_keycloak() {
  expect 0 'a token of kafka-check logs in' groundwork verify -v
  expect 0 written java_writes orders
  expect 0 written kcat_writes orders
  groundwork client orders -o plain --client-id plain --secret-file "$state/secret"
  expect 1 'for another audience: account' kcat_writes plain
}

kinit() { echo "Aa-$(<"$state/secret")" | as person kinit "$@"; }

three_directory() {
  expect 0 written java_writes etl
  expect 0 written kcat_writes etl
  groundwork client etl -o person
  kinit etl
  expect 0 written java_writes person
  expect 0 written kcat_writes person
  kinit ETL
  expect 1 'authorization failed' kcat_writes person
  kinit -C ETL
  expect 0 written kcat_writes person

  account kafka-node2 msDS-SupportedEncryptionTypes 0
  expect 3 'RC4.*msDS-SupportedEncryptionTypes' groundwork check
  kinit etl
  expect 1 'node2.*Authentication failed' kcat_writes person
  account kafka-node2 msDS-SupportedEncryptionTypes 24
  kdc_clock +10m
  expect 3 "the clock is [0-9]+ s behind the KDC's" groundwork check
  kdc_clock +0
}

three_acls() {
  edit 's/\[read, write\]/[read]/'
  apply
  for user in orders etl; do expect 1 'authorization failed' kcat_writes $user; done
  edit 's/\[read\]/[read, write]/'
}

has_expired() { ! openssl x509 -checkend 0 -in "$1"; }

three_expired() {
  local before
  before=$(processes)
  sign first node2 ttl=45s
  apply
  await has_expired certificates/node2.crt
  expect 5 'node2.crt has expired' groundwork status
  expect 1 'certificate verify failed' kcat_writes alice
  sign first node2
  apply
  expect 0 written kcat_writes alice
  expect 0 "$before" processes
}

three_root() {
  local before
  before=$(processes)
  # Vault ends a field without a line break, so both roots meet in one line.
  cat "$state"/{first,second}.crt >certificates/authority.crt
  apply
  files orders --secret-file "$state/secret"
  expect 0 written kcat_writes orders
  for node in $(nodes); do sign second "$node"; done
  cp "$state/second.crt" certificates/authority.crt
  apply
  expect 0 written kcat_writes orders
  expect 1 'certificate verify failed' kcat_writes alice
  expect 0 "$before" processes
}

three_ports() {
  edit 's/^  security:/&\n    scram_port: 9194\n    certificate_port: 9195/'
  apply
  files alice
  expect 0 written kcat_writes alice
  expect 0 written kcat_writes orders
}
