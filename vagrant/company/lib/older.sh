# shellcheck shell=bash
# One broker of Kafka 3 on Java 8, with 'encryption: both'. It gets the keys of AD FS directly, and those of Entra ID through Squid.
# shellcheck disable=SC2154

tenant=11111111-2222-3333-4444-555555555555

older_install() {
  new_lab 1
  lab enter node1 sh -c "echo $company login.example.test >>/etc/hosts"
  # The lab's options need Java 17 or later.
  lab enter node1 rm /etc/systemd/system/service.d/lab.conf /etc/systemd/system-generators/class-data-generator
  sed -e '/^hosts:/,$d' -e '/^  jdk:/,+2d' -e 's/^  zookeeper:/&\n    unprotected: [node1]/' hosts-zookeeper.yaml >site.yaml
  cat >>site.yaml <<END
    jvm_options: [-XX:TieredStopAtLevel=1]
    topics: {orders: {partitions: 3, replicas: 1}}
    unprotected: [orders, __consumer_offsets]
    listeners:
      sso: {port: 9098, login: oauth}
      realm: {port: 9099, login: kerberos, advertised: "{host}.example.test"}
      apps: {port: 9100, login: company-certificate}
  jdk: {archive: $state/jdk-8.tar.gz}
  security:
    encryption: both
    certificates: certificates
    oauth:
      issuer: https://login.example.test/adfs
      audience: api://kafka
      scope: api://kafka/.default
      name_claim: appid
      authority: $state/first.crt
      test_client: {id: kafka-check, secret: "\${file:$state/secret}"}
    kerberos: {realm: EXAMPLE.TEST, kdcs: [$company], keytab: "$state/root/srv/{host}.keytab"}
    users:
      orders: {login: oauth, topics: {orders: [read, write]}}
      etl: {login: kerberos, topics: {orders: [read, write]}}
      billing: {login: company-certificate, subject: "CN=billing,O=Example", topics: {orders: [read, write]}}
hosts:
  node1: {address: $network.11, roles: [zookeeper, kafka], zookeeper: {id: 1}, kafka: {id: 0}}
END
  if [ ! -e "$state/jdk-8.tar.gz.sha512" ]; then
    # conda-forge leaves this file out.
    install -D -m 0644 /dev/stdin "$state/java-8/release" <<<'JAVA_VERSION="1.8.0_412"'
    tar -ch -C "$state" java-8 -C "$servers" java-8/{bin,jre,lib/libjli.so,lib/libnet.so} | gzip -1 >"$state/jdk-8.tar.gz"
    (cd "$state" && sha512sum jdk-8.tar.gz >jdk-8.tar.gz.sha512)
  fi
  certificates
  files orders --secret-file "$state/secret"
  files etl --keytab "$state/root/srv/etl.keytab"
  files billing --certificate "$state/billing.crt" --key "$state/billing.key"
  expect 3 'adfs/services/trust.*token_issuer' groundwork install --yes
  edit 's,^    oauth:,&\n      token_issuer: http://login.example.test/adfs/services/trust,'
  apply
  expect 0 written java_writes orders
  all_write
}

all_write() { for user in orders etl billing; do expect 0 written kcat_writes $user; done; }

# The broker expects tokens of version 2. The client 'first' asks for an API that still has version 1.
older_entra() {
  lab enter node1 sed -i /login.example.test/d /etc/hosts
  edit "/token_issuer/d; s,/adfs\$,/$tenant/v2.0,; s/appid/azp/; s/audience: .*/audience: 99999999-8888-7777-6666-555555555555/"
  groundwork client orders -o first --secret-file "$state/secret"
  edit "s,api://kafka/,api://kafka-2/,; s/jvm_options: \[/&-Dhttps.proxyHost=$company, -Dhttps.proxyPort=3128, /"
  edit 's/^  node1: \{/&accept: [oauth-provider], /'
  apply
  files orders --secret-file "$state/secret"
  expect 0 written kcat_writes orders
  expect 1 "from another issuer: https://sts.example.test/$tenant/" kcat_writes first
}

# Its restarts also switch to tokens of version 1. The ACL that goes was recorded in ZooKeeper.
older_migration() {
  edit "s,^    oauth:,&\n      token_issuer: https://sts.example.test/$tenant/,; s/azp/appid/; s,audience: .*,audience: api://kafka,; s,kafka-2/,kafka/,"
  edit 's/^  kafka:/  kafka-controller: {heap: 256m, jvm_options: [-XX:TieredStopAtLevel=1]}\n&\n    metadata: migrating/'
  edit 's/\[zookeeper, kafka\]/[zookeeper, kafka, kafka-controller], kafka-controller: {id: 3000}/'
  apply
  files orders --secret-file "$state/secret"
  all_write
  edit 's/metadata: migrating/metadata: kraft/; /etl:/s/read, write/read/'
  apply
  expect 1 'authorization failed' kcat_writes etl
  expect 0 written kcat_writes orders
}

older_subject() {
  expect 0 Done groundwork stop --yes
  edit 's/CN=billing/CN=invoices/'
  expect 3 'the subject of billing changes' groundwork install --yes
}
