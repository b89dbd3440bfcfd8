# shellcheck shell=bash
# One host with Kafka 4 follows docs/runbooks/runbook-certificate.md, shortly before and after its CA's tenth year ends.
# shellcheck disable=SC2154

# days_ahead DDDD: in place, because running processes have mapped the file.
days_ahead() { lab enter node1 sh -c "echo $1 1<>/etc/days-ahead"; }

expiry_install() {
  new_lab 1
  gcc -shared -fPIC -O2 -o clock.so "$here/clock.c"
  days_ahead 0000
  lab enter node1 sh -c 'cat >/usr/lib/clock.so && echo /usr/lib/clock.so >/etc/ld.so.preload' <clock.so
  sed '/^  kafka-controller:/,$d' hosts.yaml >site.yaml
  cat >>site.yaml <<END
    topics: {orders: {partitions: 3, replicas: 1}}
  kafka-controller: {heap: 256m}
  security:
    encryption: required
    users:
      alice: {topics: {orders: [write]}}
      shop: {login: certificate, topics: {orders: [write]}}
hosts:
  node1: {address: $network.11, roles: [kafka, kafka-controller], kafka-controller: {id: 3000}, kafka: {id: 0}}
END
  apply
  files alice
}

expiry_hosts() {
  days_ahead 3640
  expect 0 Done groundwork stop --yes
  apply
  expect 0 written java_writes alice
}

expiry_authority() {
  days_ahead 3655
  expect 3 "the cluster's CA expired" groundwork status
  for each in key crt; do mv company-authority/{authority,former}.$each; done
  expect 3 'runs with a CA that has expired' groundwork install --yes
  expect 0 Done groundwork stop --yes
  apply
  rm company-authority/former.{key,crt}
  apply
  files shop
  cp shop/authority.pem alice
  for user in alice shop; do expect 0 written java_writes $user; done
}
