# Five brokers with their own data disks, and three machines that run nothing but controllers.
cluster: orders

ssh:
  user: deploy
  key: ~/.ssh/id_ed25519

components:
  jdk:
    archive: /srv/dist/jdk-25.tar.gz
  kafka:                              # version and archive are also those of the controllers
    version: 4.4.0
    archive: /srv/dist/kafka_2.13-4.4.0.tgz
    heap: 6g
    log_dirs: [/data/1/kafka, /data/2/kafka]
  kafka-controller:
    heap: 1g
    data_dir: /data/kafka-controller

hosts:
  controller1: {address: 10.20.1.1, roles: [kafka-controller], kafka-controller: {id: 3000}}
  controller2: {address: 10.20.1.2, roles: [kafka-controller], kafka-controller: {id: 3001}}
  controller3: {address: 10.20.1.3, roles: [kafka-controller], kafka-controller: {id: 3002}}
  broker1: {address: 10.20.2.1, roles: [kafka], kafka: {id: 1}}
  broker2: {address: 10.20.2.2, roles: [kafka], kafka: {id: 2}}
  broker3: {address: 10.20.2.3, roles: [kafka], kafka: {id: 3}}
  broker4: {address: 10.20.2.4, roles: [kafka], kafka: {id: 4}}
  broker5: {address: 10.20.2.5, roles: [kafka], kafka: {id: 5}}
