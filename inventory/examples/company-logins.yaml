# Three machines whose clients log in with tokens of the company's OAuth provider. See docs/guides/logins.md.
# The lines for Kerberos and for company certificates are comments, because they need files beside the inventory.
cluster: prod

ssh:
  user: ops
  key: ~/.ssh/id_ed25519

components:
  jdk:
    archive: /srv/dist/jdk-25.tar.gz
  kafka:
    version: 4.4.0
    archive: https://archive.apache.org/dist/kafka/4.4.0/kafka_2.13-4.4.0.tgz
    listeners:
      sso: {port: 9098, login: oauth}
      # realm: {port: 9099, login: kerberos, advertised: "{host}.example.com"}
      # apps: {port: 9100, login: company-certificate}
    topics:
      orders: {partitions: 6}
  security:
    encryption: required
    oauth:
      issuer: https://login.example.com/realms/prod
      audience: kafka
      name_claim: client_id
      # test_client: {id: kafka-check, secret: "${env:CHECK_SECRET}"}
    # kerberos: {realm: EXAMPLE.COM, kdcs: [dc1.example.com], keytab: "keytabs/{host}.keytab"}
    # certificates: certificates
    users:
      orders: {login: oauth, topics: {orders: [read, write]}, groups: [orders-*]}
      # etl: {login: kerberos, topics: {orders: [read]}, groups: [etl]}
      # billing: {login: company-certificate, subject: "CN=billing,OU=Apps,O=Example", topics: {orders: [read]}, groups: [billing]}

hosts:
  node1: {address: 10.77.0.11, roles: [kafka, kafka-controller], kafka: {id: 0}, kafka-controller: {id: 3000}}
  node2: {address: 10.77.0.12, roles: [kafka, kafka-controller], kafka: {id: 1}, kafka-controller: {id: 3001}}
  node3: {address: 10.77.0.13, roles: [kafka, kafka-controller], kafka: {id: 2}, kafka-controller: {id: 3002}}
