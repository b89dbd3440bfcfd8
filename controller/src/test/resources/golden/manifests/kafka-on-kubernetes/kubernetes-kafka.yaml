# Kafka 4.4.0. Written by Groundwork from the inventory.
apiVersion: v1
kind: Namespace
metadata:
  name: "kafka"
---
# The files that the pods read when they start.
apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka
  namespace: "kafka"
data:
  server.properties: |
    controller.listener.names=CONTROLLER
    default.replication.factor=3
    initial.broker.registration.timeout.ms=180000
    inter.broker.listener.name=INTERNAL
    listener.security.protocol.map=INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    log.dirs=/data/kafka
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    share.coordinator.state.topic.min.isr=2
    share.coordinator.state.topic.replication.factor=3
    transaction.state.log.min.isr=2
    transaction.state.log.replication.factor=3
  log4j2.yaml: |
    Configuration:
      Appenders:
        Console:
          name: console
          PatternLayout:
            pattern: "%d{yyyy-MM-dd HH:mm:ss,SSS} %p %m (%c{1})%n"
      Loggers:
        Root:
          level: INFO
          AppenderRef:
            - ref: console
  start.sh: |
    #!/bin/sh
    # Starts the broker of this pod. With Kafka 4, the first pods are controllers, too.
    set -eu
    data=/data/kafka
    . /config/volume.sh
    . /config/program.sh
    [ -d "$home/libs" ] || fail "the image does not contain Kafka: set KAFKA_HOME in it, or use the official one"

    id=${POD##*-}
    config=/tmp/server.properties
    controllers=/config/controllers.properties
    listeners=INTERNAL://:$PORT,EXTERNAL://:9094
    case $NODE_ADDRESS in *:*) NODE_ADDRESS="[$NODE_ADDRESS]" ;; esac

    is_controller() { [ -f $controllers ] && grep -q "[=,]$id@" $controllers; }

    # Controllers without data could elect a leader among themselves, and all topics would be lost.
    check_other_controllers() {
      others=$(sed -n 's/^controller.quorum.voters=//p' $controllers | tr ',' '\n' | sed "/^$id@/d; s/^[0-9]*@//" | tr '\n' ',')
      [ -n "$others" ] &&
        "$java" -Xmx64m -cp "$home/libs/*" org.apache.kafka.tools.MetadataQuorumCommand \
          --bootstrap-controller "${others%,}" describe --status ||
        fail "the volume of $POD is empty, but the cluster has data, and no other controllers have it: restore the volume"
    }

    if is_controller; then listeners=$listeners,CONTROLLER://:9093; fi
    {
      cat /config/server.properties
      echo "listeners=$listeners"
      echo "advertised.listeners=INTERNAL://$POD.$DOMAIN:$PORT,EXTERNAL://$NODE_ADDRESS:9094"
      if [ -f $controllers ]; then
        cat $controllers
        echo "node.id=$id"
        if is_controller; then echo process.roles=broker,controller; else echo process.roles=broker; fi
      else
        echo "broker.id=$id"
      fi
    } >$config

    if [ -f $controllers ] && [ ! -f $data/meta.properties ]; then
      if is_controller && [ -f /config/complete ]; then check_other_controllers; fi
      "$java" -Xmx128m -cp "$home/libs/*" kafka.tools.StorageTool format --cluster-id "$(cat /config/cluster-id)" --config $config
    fi

    if [ -f /config/log4j2.yaml ]; then
      log=-Dlog4j2.configurationFile=/config/log4j2.yaml
    else
      log=-Dlog4j.configuration=file:/config/log4j.properties
    fi
    exec "$java" "-Xms$HEAP" "-Xmx$HEAP" -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 \
      -XX:+ExplicitGCInvokesConcurrent -XX:+ExitOnOutOfMemoryError -Djava.awt.headless=true "$log" \
      -cp "$home/libs/*" kafka.Kafka $config
  messages.sh: |
    #!/bin/sh
    # messages.sh BROKERS: sends messages through each of the brokers 0, 1, ... from within the cluster, and reads them back.
    set -eu
    . /config/program.sh
    brokers=$1 sent=$(($1 * 20)) topic=groundwork-inside-$$
    export LOG_DIR=/tmp KAFKA_HEAP_OPTS=-Xmx128m

    tool() {
      program=$1
      shift
      "$home/bin/$program" --bootstrap-server "$DOMAIN:$PORT" --topic "$topic" "$@" 2>>"/tmp/$topic"
    }

    finish() {
      result=$?
      tool kafka-topics.sh --delete --if-exists >/dev/null || true
      [ $result = 0 ] || tail -n 5 "/tmp/$topic" >&2
      rm -f "/tmp/$topic"
    }
    trap finish EXIT

    # One partition on each broker; the keys spread the messages over all of them.
    assignment=0 keys='' i=1
    while [ $i -lt "$brokers" ]; do
      assignment=$assignment,$i
      i=$((i + 1))
    done
    while [ $i -lt $((brokers + sent)) ]; do
      keys="$keys$i:message
    "
      i=$((i + 1))
    done
    tool kafka-topics.sh --create --replica-assignment "$assignment" --config min.insync.replicas=1 >/dev/null
    printf %s "$keys" |
      tool kafka-console-producer.sh --property parse.key=true --property key.separator=: >/dev/null
    # The time includes joining a group; the first one of a cluster waits for the topic of offsets.
    used=$(tool kafka-console-consumer.sh --from-beginning --max-messages $sent --timeout-ms 120000 \
      --property print.partition=true --property print.value=false | grep ^Partition: | sort -u | wc -l)
    [ "$used" = "$brokers" ] || {
      echo "messages came back from $used of $brokers brokers" >&2
      exit 1
    }
    echo "$sent messages sent through $brokers brokers and read back"
  program.sh: |
    # Finds Kafka and Java in the image: the official one, or any other with Apache's tarball.
    for home in "${KAFKA_HOME:-/none}" /opt/kafka /opt/bitnami/kafka; do
      [ ! -d "$home/libs" ] || break
    done
    java=${JAVA_HOME:+$JAVA_HOME/bin/}java
  volume.sh: |
    # Checks the volume of this pod. $data is the directory in it that the service uses.

    fail() {
      echo "FATAL $*" >&2
      exit 1
    }

    if ! mkdir -p "$data" 2>/dev/null || ! [ -w "$data" ]; then
      [ -e "$data" ] || data=$(dirname "$data")
      # shellcheck disable=SC2046 # mode, links, uid, ...
      set -- $(ls -ldn "$data")
      fail "the volume is not writable: $data has uid $3 and mode $1, but this pod has uid $(id -u);" \
        "change the owner of this directory on its machine to $(id -u):$(id -g)"
    fi

    # A broker that starts empty must not become a leader: the other brokers would truncate their replicas to match.
    if [ -f /config/complete ] && [ ! -f "$data/meta.properties" ]; then
      . /config/program.sh
      partitions=$(LOG_DIR=/tmp KAFKA_HEAP_OPTS=-Xmx128m "$home/bin/kafka-topics.sh" \
        --bootstrap-server "$DOMAIN:$PORT" --describe 2>/tmp/describe.log) ||
        fail "the volume of $POD is empty, but the cluster has data, and no other broker answers: restore the volume"
      tab=$(printf '\t')
      listed="([0-9]+,)*${POD##*-}(,|$tab|\$)"
      needed=''
      # The cluster counts on it as an in-sync replica, or as the next leader of a partition that has none.
      for topic in $(echo "$partitions" | grep -E "${tab}Isr: $listed|${tab}Leader: (none|-1)$tab.*Elr: $listed" |
        sed "s/^.*Topic: \([^$tab]*\).*/\1/" | sort -u); do
        grep -qsxF -e "$topic" /data/lose || needed="$needed $topic"
      done
      [ -z "$needed" ] ||
        fail "the volume of $POD is empty, but the cluster counts on its data of$needed: restore the volume;" \
          "to give these topics up, write one on each line of the file 'lose' in the volume"
      rm -f /data/lose
    fi
---
# Decided when the service was installed. Its data depend on it, so it cannot be changed.
apiVersion: v1
kind: ConfigMap
metadata:
  name: kafka-permanent
  namespace: "kafka"
immutable: true
data:
  cluster-id: |
    Xec1uzpnMeC_x5Yuud21jg
  controllers.properties: |
    controller.quorum.voters=0@kafka-0.kafka-headless.kafka.svc:9093,1@kafka-1.kafka-headless.kafka.svc:9093,2@kafka-2.kafka-headless.kafka.svc:9093
---
# Gives each pod a name of its own: kafka-0.kafka-headless.
apiVersion: v1
kind: Service
metadata:
  name: kafka-headless
  namespace: "kafka"
spec:
  clusterIP: None
  # The pods must find each other before they can be ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
  ports:
    - {name: internal, port: 9092, targetPort: 9092, protocol: TCP}
    - {name: external, port: 9094, targetPort: 9094, protocol: TCP}
    - {name: controller, port: 9093, targetPort: 9093, protocol: TCP}
---
# For clients in the cluster: any pod that is ready.
apiVersion: v1
kind: Service
metadata:
  name: kafka
  namespace: "kafka"
spec:
  selector:
    app.kubernetes.io/name: kafka
  ports:
    - {name: internal, port: 9092, targetPort: 9092, protocol: TCP}
---
# Nodes that are drained may stop only one pod at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kafka
  namespace: "kafka"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
  namespace: "kafka"
spec:
  serviceName: kafka-headless
  replicas: 3
  # The first start needs a majority, so the pods do not wait for each other. Changes still restart
  # them one after another.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  # Time to catch up with the others before the next one restarts.
  minReadySeconds: 30
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka
      annotations:
        # Changes with the files, so that the pods restart.
        checksum/config: "411a74f596e65184"
    spec:
      # Variables for each service of the namespace would change the configuration.
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: kubernetes.io/hostname
                    operator: In
                    values: ["node1", "node2", "node3"]
        # Two pods on one node would fail together.
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: kafka
      tolerations:
        - {key: "node-role.kubernetes.io/control-plane", operator: Exists, effect: NoSchedule}
      containers:
        - name: kafka
          image: "apache/kafka:4.4.0"
          command: [sh, /config/start.sh]
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: NODE_ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: HEAP, value: "2g"}
            - {name: DOMAIN, value: "kafka-headless.kafka.svc"}
            - {name: PORT, value: "9092"}
          ports:
            - {name: internal, containerPort: 9092, protocol: TCP}
            - {name: external, containerPort: 9094, protocol: TCP}
            - {name: controller, containerPort: 9093, protocol: TCP}
          # There is no liveness probe: a start that recovers much data must not be interrupted.
          readinessProbe:
            tcpSocket:
              port: 9092
            periodSeconds: 5
            timeoutSeconds: 10
          resources:
            requests:
              memory: 2304Mi
            limits:
              memory: 4864Mi
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /config}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          projected:
            sources:
              - configMap: {name: kafka}
              - configMap: {name: kafka-permanent}
              # Exists from the first complete start on.
              - configMap: {name: kafka-complete, optional: true}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: "kafka-local"
        resources:
          requests:
            storage: 50Gi
