# Thirty brokers in three racks, of two hardware generations, and three machines that run nothing but controllers.
cluster: clicks

ssh: {user: deploy, key: ~/.ssh/id_ed25519}

variables:
  dist: /srv/dist

components:
  jdk: {archive: "${dist}/jdk-25.tar.gz"}
  kafka: {version: 4.4.0, archive: "${dist}/kafka_2.13-{version}.tgz"}
  kafka-controller: {heap: 1g}

groups:
  rack-a: {kafka: {rack: a}}
  rack-b: {kafka: {rack: b}}
  rack-c: {kafka: {rack: c}}
  gen9: {kafka: {heap: 6g, log_dirs: [/data/1, /data/2]}}
  gen10: {kafka: {heap: 12g, log_dirs: [/data/1, /data/2, /data/3, /data/4]}}

hosts:
  c[1-3]:                             # node ids 3001 to 3003
    address: 10.20.1.[1-3]
    roles: [kafka-controller]
  k[01-30]:                           # broker ids 1 to 30
    address: 10.20.2.[101-130]
    roles: [kafka]
  k[01-10]: {groups: [rack-a, gen9]}  # a block without an address adds to the one above
  k[11-20]: {groups: [rack-b, gen9]}
  k[21-30]: {groups: [rack-c, gen10]}
  k07: {ssh: {port: 2222}}
