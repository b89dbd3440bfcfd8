# Known messages of services and tools, the most specific first: if a text contains several of them, the
# first row that matches counts. A row has a name, a pattern (a Java regular expression, may span lines),
# what the message means to the operator, and what to do next. ${group} inserts what the named group of the
# pattern matched. 'lasts: true' marks failures that repeat at every start until the cause is fixed, so that
# a gate need not wait after such a failure. Each row has an original message in
# src/test/resources/causes/NAME.txt, and a test checks all of them. Releases change the wording of their
# messages: add a row for each wording. In a log, only the first error and the lines before it count, except
# for the rows that FailureCause names as decisive. 'while' names the symptom, and its subject, that the host
# must still show (PresentState.Symptom): otherwise the message does not count as the cause. 'sign' names what
# Groundwork has seen itself (Sign.Kind). Such a row needs no pattern, and inserts the sign's values. In a message
# of Groundwork, a pattern finds only the tag that begins it, such as 'data-gone:', and none of its words.

# --- What the node itself records, whatever the software said ---

- name: former-process
  sign: FORMER_PROCESS
  means: the process of the former installation runs again (process ${pid}), and has the data and the port of the service
  next: Keep whatever has started it from doing so; the failed step names it. Then run Groundwork again.

- name: unit-stopped
  sign: UNIT_STOPPED
  means: systemd reports that ${unit} was stopped at ${time}, by systemctl stop or by a shutdown of the machine
  next: Find out who stopped it and why. To start it again, run 'groundwork install', or 'systemctl start ${unit}' on the host if it is a part of Kubernetes.

- name: data-guard-closed
  pattern: '^data-gone: (?<what>[^\n]+?)(?:\. |$)'
  means: "Groundwork's data guard keeps the service from starting without its data: ${what}"
  next: Mount the disk or put the files back, then run 'groundwork start --limit HOST'. If they are lost, 'groundwork plan' says how to bring the data back, or to give it up.

- name: file-system-full
  sign: FILE_SYSTEM_FULL
  means: "the disk is full: ${path} has ${free} free of ${size}, on ${at}"
  next: Free some space or use a larger disk, then run Groundwork again. If the disk has only a broker's files, see docs/runbooks/runbook-disk.md.
  lasts: true

- name: download-failed
  pattern: 'download-failed: (?<url>https?://\S+): '
  means: the host got no intact copy of ${url}, and has unpacked nothing of it
  next: "Check the file on the server and the host's network, then run Groundwork again. With 'download: here', your machine sends the archive."

# --- Kafka: data that belongs elsewhere ---

- name: foreign-cluster
  pattern: 'Invalid cluster\.id in: (?<file>\S+)\. Expected (?<ours>\S+), but read (?<theirs>\S+)'
  means: according to ${file}, the data belongs to Kafka cluster ${theirs}, but this cluster is ${ours}
  next: With ZooKeeper, first check whether the ensemble and kafka.chroot are the right ones. Otherwise, move the data away, or set other log_dirs. Groundwork never deletes this data.
  lasts: true

- name: foreign-cluster-before-3.7
  pattern: 'The Cluster ID (?<ours>\S+) doesn''t match stored clusterId Some\((?<theirs>[^)]+)\) in meta\.properties'
  means: the data in log_dirs belongs to Kafka cluster ${theirs}, but this cluster is ${ours}
  next: If the ZooKeeper ensemble or kafka.chroot is the wrong one, correct the inventory. Otherwise, move the data away, or set other log_dirs. Groundwork never deletes this data.
  lasts: true

- name: other-broker-id
  pattern: 'Stored node id (?<stored>\d+) doesn''t match previous node id (?<ours>\d+) in (?<file>\S+)\. If you moved'
  means: "the data belongs to another broker or controller: ${file} has id ${stored}, but this one has id ${ours}"
  next: If the disk was moved on purpose, set the id of this host to ${stored} in the inventory. Otherwise, restore the data that belongs here.
  lasts: true

- name: other-broker-id-before-3.7
  pattern: 'Configured broker\.id (?<ours>\d+) doesn''t match stored broker\.id (?:Some\()?(?<stored>\d+)\)? in meta\.properties'
  means: "the data belongs to another broker: meta.properties has id ${stored}, but this broker has id ${ours}"
  next: If the disk was moved on purpose, set kafka.id to ${stored} for this host. Otherwise, restore the data of this broker.
  lasts: true

- name: meta-properties-unreadable
  pattern: 'Unknown meta\.properties version number (?<version>\S+)'
  means: meta.properties in a log directory has version ${version}, which this version of Kafka does not support
  next: Use the Kafka version that wrote it, or restore the file from a backup.
  lasts: true

- name: formatted-for-another-cluster
  pattern: 'error INCONSISTENT_CLUSTER_ID'
  means: the data of this host was formatted for another cluster than that of the controllers
  next: Compare cluster.id in the files meta.properties of the hosts. Move the data away that belongs to another cluster. Groundwork never deletes it.
  lasts: true

- name: pod-members-permanent
  pattern: 'ConfigMap "(?<name>\S+)-permanent" is invalid: data: Forbidden: field is immutable'
  means: the members of ${name} on Kubernetes cannot be changed, because the data on the volumes depends on them
  next: Set kubernetes-zookeeper.replicas or kubernetes-kafka.controllers to the number that it was installed with. 'kubectl describe configmap' on a control plane shows the members.
  lasts: true

- name: pod-volumes-permanent
  pattern: 'StatefulSet "(?<name>[^"]+)" is invalid: spec: Forbidden: updates to statefulset spec'
  means: Kubernetes cannot change storage class and size of the volumes that the pods of ${name} have already
  next: Set storage_class and size to what they were. 'kubectl get pvc' on a control plane shows them.
  lasts: true

- name: not-formatted
  pattern: 'No readable meta\.properties files found'
  means: no data directory of this process is formatted
  next: If there was data before, find out where it is, for example on a disk that is not mounted. Otherwise, run 'groundwork install', which formats an empty directory.
  lasts: true

- name: log-directory-not-formatted
  pattern: 'No `meta\.properties` found in (?<dir>\S+) \(have you run'
  means: "${dir} is not formatted, but other data directories of this process are"
  next: If there was data before, find out where it is, for example on a disk that is not mounted. Otherwise, run 'groundwork install', which formats an empty directory.
  lasts: true

- name: log-directory-in-use
  pattern: 'Failed to acquire lock on file \.lock in (?<dir>\S+)\. A Kafka instance'
  means: "${dir} is in use by another process, for example a broker that was started manually or has not stopped yet"
  next: Find the process with 'lslocks' on the host and stop it, then run Groundwork again.

- name: foreign-directory-in-log-dirs
  pattern: 'Found directory (?<path>.+?), ''[^'']+'' is not in the form of topic-partition'
  means: "${path} does not belong to Kafka, and Kafka does not start if a log directory contains anything else"
  next: Move it away, or set log_dirs to a directory below the mount point (an ext4 disk has lost+found at its top level).
  lasts: true

- name: broker-id-registered
  pattern: 'Error while creating ephemeral at /brokers/ids/(?<id>\d+), node already exists and owner'
  means: broker ${id} is already registered, by another broker with this id or by the last session of this broker
  next: If no other broker has this id, wait until that session has expired (zookeeper.session.timeout.ms, 18 s), then run Groundwork again.

- name: broker-id-registered-with-controllers
  pattern: 'Unable to register broker (?<id>\d+) because the controller returned error DUPLICATE_BROKER_REGISTRATION'
  means: broker ${id} is already registered, by another broker with this id or by the last session of this broker
  next: If no other broker has this id, wait until that session has expired (broker.session.timeout.ms, 9 s), then run Groundwork again.

- name: controller-directory-replaced
  pattern: 'sent a voter key \([^\n]+\) in the (?:VOTE|BEGIN_QUORUM_EPOCH) request that doesn''t match the local key'
  means: the other controllers know this one with another directory id, as after its data directory was lost or replaced
  next: Run 'groundwork rebuild' for this host, which replaces the controller in the quorum.

- name: checkpoint-damaged
  pattern: 'Malformed line in checkpoint file \[(?<file>[^\]]+)\]'
  means: "${file} is damaged, possibly by a crash on a full or faulty disk"
  next: Check the disk first (kernel log, free space). Then move the file away. Kafka creates it again from the logs.

# --- Kafka: its version ---

- name: features-newer-than-controller
  pattern: 'Tried to apply FeatureLevelRecord FeatureLevelRecord\(name=''(?<feature>[^'']+)'', featureLevel=(?<level>\d+)\), but this controller only supports versions (?<supported>\S+)'
  means: this version of Kafka is too old for the cluster, which uses level ${level} of ${feature}; this version supports ${supported}
  next: Set kafka.version to the version that ran before, or to a later one.
  lasts: true

- name: features-newer-than-broker
  pattern: 'No MetadataVersion with feature level (?<level>\d+)\. Valid feature levels are from (?<oldest>\d+) to (?<newest>\d+)'
  means: this version of Kafka is too old for the cluster, which uses level ${level} of metadata.version; this version knows ${oldest} to ${newest}
  next: Set kafka.version to the version that ran before, or to a later one.
  lasts: true

- name: broker-version-refused
  pattern: 'Unable to register broker (?<id>\d+) because the controller returned error UNSUPPORTED_VERSION'
  means: the controllers refuse broker ${id}, because its version of Kafka does not support the features that the cluster uses
  next: Set kafka.version to the version that ran before, or to a later one. The log of the active controller names the feature.
  lasts: true

- name: broker-refused
  pattern: 'Unable to register broker (?<id>\d+) because the controller returned error (?<error>\w+)'
  means: the controllers refuse to register broker ${id} (${error})
  next: See the log of the active controller for the reason, with 'groundwork logs --only kafka-controller'.

# --- Kafka: its settings ---

- name: keystore
  pattern: 'Failed to load SSL keystore (?<file>\S+)'
  means: the key store ${file} cannot be read
  next: Make sure that the file exists and that the user kafka can read it, or correct ssl.keystore.location and the password.
  lasts: true

- name: jaas-missing
  pattern: 'Could not find a ''KafkaServer'' or ''(?<listener>[^'']+)\.KafkaServer'' entry in the JAAS configuration'
  means: a SASL listener has no credentials
  next: Set listener.name.LISTENER.MECHANISM.sasl.jaas.config in kafka.properties.
  lasts: true

- name: setting-class-missing
  pattern: 'ConfigException: [^\n]*?Class (?<class>[\w.$]+) could not be found'
  means: a property names the class ${class}, which is not on the class path
  next: Add the jar with the class to kafka.plugins, or correct the property, then run Groundwork again.
  lasts: true

- name: topic-setting
  pattern: 'config\.ConfigException: (?<why>[^\n]+)(?:\n[^\n]*){1,12}?\n\s*at [\w.]+\.LogConfig\$?\.fromProps'
  means: "Kafka rejected a setting of a topic: ${why}"
  next: The cluster stores it, not kafka.properties. Find the topic with 'kafka-configs.sh --describe --entity-type topics' at a broker that runs, and correct it with --alter. Then run Groundwork again.
  lasts: true

- name: connect-topic-cleanup
  pattern: 'ConfigException: Topic ''(?<topic>[^'']+)'' supplied via [^\n]+? currently has ''(?<policy>cleanup\.policy=[^'']*)'''
  means: a worker of Kafka Connect needs compacted topics, but ${topic} has ${policy}
  next: Run 'groundwork install', which makes it compacted again.
  lasts: true

- name: kafka-setting
  pattern: 'org\.apache\.kafka\.common\.config\.ConfigException: (?<why>[^\n]+)'
  means: "Kafka rejected a setting: ${why}"
  next: Correct it under kafka.properties, kafka-controller.properties for a controller, or kafka-connect.properties for a worker, then run Groundwork again.
  lasts: true

- name: kafka-listeners
  pattern: 'IllegalArgumentException: Error creating broker listeners from ''[^\n]*?'': (?<why>[^\n]+)'
  means: "Kafka rejected its listeners: ${why}"
  next: Correct kafka.listeners and listener.security.protocol.map in the inventory; an adopted cluster has its listeners under kafka.properties. Then run Groundwork again.
  lasts: true

- name: kafka-settings-contradict
  pattern: 'IllegalArgumentException: requirement failed: (?!Configured end points)(?<why>[^\n]+)'
  means: "Kafka rejected its settings: ${why}"
  next: Correct them under kafka.properties in the inventory, then run Groundwork again.
  lasts: true

# --- Kafka: listeners, names and ZooKeeper ---

- name: broker-port-in-use
  pattern: 'Socket server failed to bind to (?<at>\S+): Address already in use'
  means: "${at} is in use by another process"
  next: See 'port' in the diagnosis to find the process. Stop it, or set another port in the inventory.
  while: LISTENING ${at}

- name: broker-address-missing
  pattern: 'Socket server failed to bind to (?<at>\S+): Cannot assign requested address'
  means: the machine does not have the address ${at}
  next: Compare the host's address in the inventory with 'ip address' on the host.

- name: listener-name-unknown
  pattern: 'Socket server failed to bind to (?<name>[^\s:]+):\d+: Unresolved address'
  means: the host cannot resolve ${name}, its own name
  next: Compare /etc/hosts on the host with the inventory. To add the names of all hosts, run 'groundwork install'.
  while: UNRESOLVED ${name}

- name: kafka-name-unknown
  pattern: 'Error connecting to node (?<name>[^\s:]+):\d+ \(id: [^\n]*\n[^\n]*UnknownHostException'
  means: the name ${name} of another broker or controller cannot be resolved on this host
  next: Compare /etc/hosts on the host with the inventory. To add the names of the other hosts, run 'groundwork install'.
  while: UNRESOLVED ${name}

- name: zookeeper-name-unknown
  pattern: 'Unable to resolve address: (?<name>[^/\s]+)/<unresolved>'
  means: the name ${name} of a ZooKeeper member cannot be resolved on this host
  next: Compare /etc/hosts on the host with the inventory. To add the names of the other hosts, run 'groundwork install'.
  while: UNRESOLVED ${name}

- name: zookeeper-unreachable
  pattern: 'ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: (?<state>\w+)'
  means: "the broker could not connect to any ZooKeeper member in time (connection state: ${state})"
  next: Check the ensemble with 'groundwork verify --only zookeeper'. Then check the firewall between this host and the members' client port.

# --- Kafka Connect ---

- name: connect-without-kafka
  pattern: 'ConnectException: Failed to connect to and describe Kafka cluster'
  means: the worker reaches no broker, or the brokers refuse its login
  next: Check the brokers with 'groundwork status', and the way to their port with 'groundwork check'. An install without --only and --limit creates the workers' account.

# --- ZooKeeper ---

- name: admin-port-in-use
  pattern: 'Problem starting AdminServer on address (?<address>\S+), port (?<port>\d+)'
  means: ZooKeeper's AdminServer cannot listen on port ${port}, which is in use by another process
  next: "Set admin.enableServer: false or another admin.serverPort under zookeeper.properties."

- name: election-port-in-use
  pattern: 'Exception while listening to address /?(?<at>\S+)[^\n]*\n\s*java\.net\.BindException: Address already in use'
  means: "${at}, the port for elections, is in use by another process"
  next: Stop that process ('ss -ltnp' on the host shows it), or set another zookeeper.election_port.

- name: myid-missing
  pattern: 'myid file is missing'
  means: ZooKeeper's data directory has no myid file, so the member does not know its id
  next: Run 'groundwork install', which writes the file. If the file disappeared, find out what deletes files in the data directory.
  lasts: true

- name: myid-invalid
  pattern: 'serverid (?<text>[^\n]*) is not a number'
  means: myid contains '${text}', which is not a number
  next: Compare it with the member's id in the inventory, and restore the correct id.
  lasts: true

- name: myid-not-a-member
  pattern: 'My id (?<id>\d+) not in the peer list'
  means: myid contains ${id}, but zoo.cfg has no server.${id}
  next: Compare myid in the data directory with the member's id in the inventory, and correct the wrong one.
  lasts: true

- name: snapshot-missing
  pattern: 'No snapshot found, but there are log entries'
  means: the data directory has transaction logs but no snapshot, so part of ZooKeeper's data is missing
  next: Restore the directory from a backup. If, and only if, the other members have a quorum, stop this one, move all files of its data directories away, and run 'groundwork rebuild --host HOST'. It then copies the data from them.
  lasts: true

- name: snapshot-damaged
  pattern: 'Not able to find valid snapshots in (?<dir>\S+)'
  means: no snapshot in ${dir} can be read
  next: Check the disk first. If, and only if, the other members have a quorum, stop this one, move all files of its data directories away, and run 'groundwork rebuild --host HOST'. It then copies the data from them.
  lasts: true

- name: epoch-files-contradict
  pattern: 'The accepted epoch, (?<accepted>\w+) is less than the current epoch, (?<current>\w+)'
  means: acceptedEpoch (${accepted}) and currentEpoch (${current}) contradict each other, possibly after a crash on a full disk
  next: If, and only if, the other members have a quorum, stop this one, move all files of its data directories away, and run 'groundwork rebuild --host HOST'. It then copies the data from them.
  lasts: true

- name: zookeeper-database
  pattern: 'Unable to load database on disk'
  means: ZooKeeper cannot load its data; the next lines of the journal show the reason
  next: Check the disk first (kernel log, free space). If, and only if, the other members have a quorum, stop this one, move all files of its data directories away, and run 'groundwork rebuild --host HOST'. It then copies the data from them.
  lasts: true

- name: zookeeper-data-directory
  pattern: '(?:Unable to create|Cannot write to) (?:data|snap) directory (?<dir>\S+)'
  means: ZooKeeper cannot write to ${dir}
  next: See 'owners' and 'mounts' in the diagnosis. The directory must be on a writable file system, and the user zookeeper must own it.
  while: DENIED ${dir}

- name: zookeeper-setting
  pattern: 'ConfigException: Error processing (?<file>\S+)(?:\n[^\n]*){1,12}?\nCaused by: [\w.]+: (?<why>[^\n]+)'
  means: "ZooKeeper rejected ${file}: ${why}"
  next: Correct the setting under zookeeper.properties in the inventory, then run Groundwork again.
  lasts: true

- name: zookeeper-netty-missing
  pattern: 'NoClassDefFoundError: io/netty/|SSL/TLS support requires Netty'
  means: a setting needs Netty, for example TLS for clients, but ZooKeeper's tarball does not contain it (from 3.10 on)
  next: Add Netty's jars to lib/ in the tarball, or use ZooKeeper 3.9.
  lasts: true

- name: zookeeper-member-name-unknown
  pattern: 'Cannot open channel to (?<id>\d+) at election address (?<name>[^/\s]+)/<unresolved>'
  means: the name ${name} of member ${id} cannot be resolved on this host
  next: Compare /etc/hosts on the host with the inventory. To add the names of the other hosts, run 'groundwork install'.
  while: UNRESOLVED ${name}

# --- memory ---

- name: killed-for-memory
  pattern: 'A process of this unit has been killed by the OOM killer|Failed with result ''oom-kill''|task_memcg=\S+,task=java'
  means: the kernel killed the process because memory ran out
  next: Lower the heap in the inventory, or add memory to the machine. The heap, the page cache and all other processes must fit into memory.

- name: killed-for-memory
  sign: KILLED_FOR_MEMORY
  means: the kernel killed the process because memory ran out
  next: Lower the heap in the inventory, or add memory to the machine. The heap, the page cache and all other processes must fit into memory.

- name: heap-not-available
  pattern: 'Native memory allocation \(m\w+\) failed to (?:map|allocate) (?<bytes>\d+) bytes'
  means: the JVM could not allocate ${bytes} bytes of memory
  next: Lower the heap in the inventory below the machine's memory (see 'memory' in the diagnosis).

- name: heap-not-reserved
  pattern: 'Could not reserve enough space for (?<kilobytes>\d+)KB object heap'
  means: the JVM could not reserve ${kilobytes} kB for its heap
  next: Lower the heap in the inventory below the machine's memory. A limit of the unit can have the same effect (LimitAS= in a drop-in, see 'systemctl cat').

- name: heap-too-large
  pattern: 'Invalid maximum heap size: -Xmx(?<heap>\S+)'
  means: no JVM supports a heap of ${heap}
  next: Lower the heap in the inventory.
  lasts: true

- name: heap-limits-contradict
  pattern: 'Initial heap size set to a larger value than the maximum heap size'
  means: the initial heap size is larger than the maximum heap size
  next: Find the drop-in or environment variable (JAVA_TOOL_OPTIONS) that changes -Xms or -Xmx ('systemctl cat').
  lasts: true

- name: threads-exhausted
  pattern: 'OutOfMemoryError: unable to create native thread'
  means: the process cannot start any more threads
  next: Check TasksMax of the unit, kernel.threads-max, and the memory of the machine.

- name: heap-exhausted
  pattern: 'java\.lang\.OutOfMemoryError: (?<what>[^\n]+)'
  means: "the JVM ran out of memory: ${what}"
  next: Increase the heap in the inventory.

# --- Java ---

- name: java-too-old
  pattern: 'UnsupportedClassVersionError: (?<class>\S+) has been compiled by a more recent version of the Java Runtime \(class file version (?<needs>\d+)\.\d+\), this version of the Java Runtime only recognizes class file versions up to (?<has>\d+)'
  means: the Java version of this host is too old for ${class}, which needs class file version ${needs}; this Java supports up to ${has} (52 is Java 8, 55 is 11, 61 is 17, 65 is 21, 69 is 25)
  next: Set jdk.archive or jdk.package to a newer JDK that the release supports. If the class is from a plug-in, you can instead use a build of it for this Java.
  lasts: true

- name: java-too-new
  pattern: 'UnsupportedOperationException: getSubject is (?:not supported|supported only if a security manager is allowed)'
  means: the Java version of this host is too new for this release, which needs a login method that fails from Java 23 on
  next: Set jdk.archive or jdk.package to Java 17.
  lasts: true

- name: java-time-zones-missing
  pattern: 'FileNotFoundException: (?<file>\S+/tzdb\.dat) \(No such file'
  means: Java cannot start the service without its time zones, and ${file} is missing
  next: If Java is a package, install tzdata-java on the host, or reinstall it and Java's package. Otherwise, move the JDK's directory below /opt/jdk away, and run 'groundwork install'. Then run the same command again.
  lasts: true

- name: java-option-unknown
  pattern: 'Unrecognized VM option ''(?<option>[^'']+)'''
  means: this Java version does not support the option ${option}
  next: Remove it from jvm_options, or find the drop-in or environment variable (JAVA_TOOL_OPTIONS) that sets it ('systemctl cat').
  lasts: true

- name: gc-log-directory
  pattern: '\[logging\] Error opening log file ''(?<directory>[^\s'']+)/gc\.log'': No such file'
  means: the log directory ${directory} has been deleted, and Java does not start without its GC log
  next: Run 'groundwork install', which creates the directory of logging.gc again. If jvm_options names it, create it yourself.
  lasts: true

- name: java-option-file
  pattern: '(?:Could not open (?:options|settings) file|Error opening zip file or JAR manifest missing :|Could not find agent library|\[logging\] Error opening log file|^Error: (?:could not open|(?:Config|Password|Access) file not (?:found|readable):)) [''`]?(?<file>[^\s'']+)'
  means: a JVM option names ${file}, which is missing, or which the service cannot use
  next: Put it on the host, for example with a playbook, and give the user of the service access to it. Or correct jvm_options. Then run Groundwork again.
  lasts: true

- name: java-option-rejected
  pattern: '^(?:Error: )?(?<why>(?:Unrecognized option: |Improperly specified VM option |Invalid -Xlog option |Multiple garbage collectors selected|Password file read access must be restricted)[^\n]*)'
  means: "Java rejected its options: ${why}"
  next: Correct jvm_options, or the file that the message names. Then run Groundwork again.
  lasts: true

- name: java-library-noexec
  pattern: 'UnsatisfiedLinkError: (?<lib>/[^\s:]+): .*(?:failed to map segment from shared object|Operation not permitted)'
  means: Java unpacked a library to ${lib}, but cannot load it, because that file system is mounted with noexec
  next: Mount it without noexec, or set java.io.tmpdir to another directory. The unit's default is below /var/cache.

- name: program-incomplete
  pattern: 'Could not find or load main class (?<class>\S+)'
  means: files of the program are missing; Java cannot find ${class}
  next: Move the directory of this version below /opt away, then run 'groundwork install', which unpacks it again.
  lasts: true

- name: class-missing
  pattern: 'java\.lang\.ClassNotFoundException: (?<class>[\w.$]+)'
  means: "the class ${class} is not on the class path (ClassNotFoundException)"
  next: Correct the property that names it. If it belongs to a plug-in of Kafka, add its jar, and those that it needs, to kafka.plugins.

- name: java-cannot-start
  pattern: 'Could not create the Java Virtual Machine|Error occurred during initialization of VM'
  means: Java cannot start with the given arguments
  next: Compare the unit ('systemctl cat') with what install wrote. The preceding lines of the journal name the argument.

# --- files and disks ---

- name: disk-full
  pattern: 'No space left on device'
  means: a file system is full, or has no free inodes
  next: See 'disk' in the diagnosis, and run 'df -i' on the host. Free some space, then run Groundwork again.
  while: FULL

- name: disk-read-only
  pattern: '(?<path>/[^\s(]+):? \(?Read-only file system'
  means: "${path} is on a file system that is mounted read-only, possibly after a disk error"
  next: Check the kernel log on the host. Repair the disk, and mount it writable. For services, /usr and /etc are read-only on purpose, so choose another path in their place.
  while: READ_ONLY ${path}

# The port is part of the service's present state, which precedes the log in the text.
- name: files-of-another-process
  sign: PORT_OF_OTHER_JAVA
  pattern: 'AccessDeniedException|\(Permission denied\)'
  means: another process, ${who}, has the port ${port} of the service, and probably its files
  next: Stop that process, and keep it from being started again. Then run Groundwork again.

- name: permission-denied
  pattern: '(?:AccessDeniedException: (?<path>/\S+)|(?<file>/[^\s(]+) \(Permission denied\))'
  means: the user of the service has no permission for ${path}${file}
  next: See 'owners' in the diagnosis. Give the directory to the user that the service runs as. Services cannot see home directories, so move a file out of these.
  while: DENIED ${path}${file}

- name: files-exhausted
  pattern: 'Too many open files'
  means: the process has reached its limit of open files
  next: Compare LimitNOFILE ('systemctl show -p LimitNOFILE') with the limit that install wrote. A drop-in may lower it.

- name: log-directories-failed
  pattern: '(?:none of the specified log dirs from|all log dirs in) (?<dirs>\S+) (?:can be created or validated|have failed)'
  means: none of Kafka's log directories can be used (${dirs})
  next: The preceding lines of the journal show the reason. Check 'disk', 'mounts' and 'owners' in the diagnosis.

- name: log-directory-offline
  pattern: 'Stopping serving logs in dir (?<dir>\S+)'
  means: the broker has taken ${dir} offline after an I/O error, and uses it again only after a restart
  next: Check 'disk', 'mounts' and 'owners' in the diagnosis. Then run 'groundwork restart --only kafka --limit HOST'.

- name: metadata-directory-failed
  pattern: '(?:Shutdown broker because the metadata log dir (?<dir>\S+) has failed|Encountered I/O error in metadata log directory (?<path>\S+)\. Cannot continue)'
  means: ${dir}${path}, the directory with the cluster's metadata, cannot be used
  next: The preceding lines of the journal show the reason. Check 'disk', 'mounts' and 'owners' in the diagnosis.

- name: address-in-use
  pattern: 'java\.net\.BindException: Address already in use'
  means: a port that the service needs is in use by another process
  next: To find the process, see 'port' in the diagnosis, or run 'ss -ltnp' on the host. Stop it, or set another port.

# --- systemd ---

- name: unit-exec
  pattern: 'Failed at step EXEC spawning (?<program>\S+): (?<why>[^\n]+)'
  means: "systemd could not run ${program}: ${why}"
  next: Check the file with 'ls -lZ' on the host. If it exists, SELinux ('ausearch -m avc', restorecon) or a mount with noexec prevents its execution.
  lasts: true

- name: unit-directory
  pattern: 'status=200/CHDIR'
  means: the unit's working directory is missing, or its user cannot access it
  next: See WorkingDirectory in 'systemctl cat'. To create the directory again, run 'groundwork install'.
  lasts: true

- name: unit-user
  pattern: 'status=217/USER'
  means: the unit's user does not exist on this machine
  next: Compare User= in 'systemctl cat' with 'getent passwd'. To create the user again, run 'groundwork install'.
  lasts: true

- name: unit-namespace
  pattern: 'status=226/NAMESPACE'
  means: systemd could not set up the file system namespace of the unit; a directory that it names is missing
  next: Check ReadWritePaths=, BindPaths= and similar settings in 'systemctl cat', including drop-ins.

- name: unit-dependency
  pattern: 'Dependency failed for (?<what>[^\n]+)'
  means: a dependency of the unit failed to start (${what}), for example the disk with its data
  next: Run 'systemctl list-dependencies --failed' on the host, and fix that dependency first.

- name: unit-timeout
  pattern: 'start(?:-pre)? operation timed out'
  means: the unit did not start within its time limit
  next: Check in its last log lines what it waits for. Usual causes are a slow disk and a DNS server that does not respond.

- name: unit-stop-timeout
  pattern: "stop-sigterm'? timed out\\. Killing"
  means: the process did not end within the time limit of its unit, so systemd killed it
  next: Check in its last log lines what it waited for. A broker needs the controllers or ZooKeeper to stop, and recovers its logs at the next start.

- name: unit-start-limit
  pattern: '[Ss]tart request repeated too quickly'
  means: systemd no longer restarts the unit, because it failed several times in a row
  next: The preceding lines of the journal show the reason. Fix it, then run Groundwork again.

# --- packages, mounts, NFS, Kubernetes ---

- name: packages-locked
  pattern: 'Could not get lock (?<file>\S+?)\.? It is held by process (?<pid>\d+) \((?<name>[^)]+)\)'
  means: "another package manager is running: ${name} (pid ${pid}) has locked ${file}"
  next: Wait until it has finished (unattended-upgrades takes minutes after a boot), then run Groundwork again.

- name: packages-interrupted
  pattern: 'dpkg was interrupted, you must manually run'
  means: an earlier run of dpkg was interrupted, and apt does nothing until this is repaired
  next: Run 'dpkg --configure -a' on the host, then run Groundwork again.

- name: package-unknown
  pattern: '^E: Unable to locate package (?<package>\S+)'
  means: no repository of the host has the package ${package}
  next: Set a repository that has it in the inventory, or check with 'apt-get update' whether the host reaches its repositories.

- name: package-server-unknown
  pattern: 'Temporary failure resolving ''(?<server>[^'']+)'''
  means: the host cannot resolve ${server}, the server of its packages
  next: If the host needs a proxy, name it in baseline.internet. Otherwise correct /etc/resolv.conf there, or set a repository that it can reach.

- name: package-server-unreachable
  pattern: 'Failed to fetch \S+ +(?:Could not connect|Unable to connect|Cannot initiate|40[137] |Invalid response from proxy)|Curl error \((?:5|6|7|28|56)\)'
  means: the server of the host's packages, or a proxy before it, does not answer or refuses
  next: If the host needs a proxy, name it with its login and exceptions in baseline.internet. Otherwise set a repository that it can reach.

- name: mount-no-device
  pattern: 'mount: (?<at>\S+): special device (?<device>\S+) does not exist'
  means: the device ${device} for ${at} does not exist
  next: Compare the device in the inventory with 'lsblk' on the host.

- name: mount-damaged
  pattern: 'mount: (?<at>\S+): wrong fs type, bad option, bad superblock on (?<device>[^\s,]+)'
  means: the file system on ${device} cannot be mounted on ${at}, because it is damaged or of another type
  next: Check the kernel log and 'blkid ${device}' on the host. Groundwork never formats a device that may contain data.

- name: nfs-server-missing-in-kernel
  pattern: 'Unable to access /proc/fs/nfsd|/proc/fs/nfsd: unknown filesystem type ''nfsd'''
  means: the kernel of this machine has no NFS server, as in most containers
  next: Use a machine with its own kernel for nfs, or accept this limitation by name for this host (see docs/guides/nfs.md).

- name: nfs-file-system
  pattern: 'exportfs: (?<path>\S+) does not support NFS export'
  means: the file system of ${path} does not support NFS exports, for example because it is an overlay
  next: Export a directory on ext4 or xfs.

- name: kubelet-swap
  pattern: 'running with swap on is not supported'
  means: the kubelet does not run while swap is on
  next: Run 'groundwork install', which disables swap permanently. 'swapon --show' on the host lists the swap that is on.

# --- what says least comes last ---

# These lines are also normal for a moment while controllers start.
- name: quorum-without-majority
  pattern: 'Election timed out before receiving sufficient vote responses|Insufficient remaining votes to become'
  means: the controllers cannot elect a leader, because a majority of them does not answer
  next: Start the controllers that are down, and check whether a firewall blocks the port between them ('groundwork check').

- name: controller-unreachable
  pattern: '\[(?:RaftManager|NodeToControllerChannelManager) [^\]]*\] Connection to node -?\d+ \((?<at>\S+)\) could not be established'
  means: the controller at ${at} does not answer
  next: Check whether its service runs there (kafka-controller, or kafka if a broker is the controller), and whether a firewall blocks the port ('groundwork check').
  while: SILENT ${at}

- name: no-active-controller
  pattern: 'Unable to register the broker because the RPC got timed out|unable to register with the controller quorum'
  means: the broker found no active controller
  next: Check the controllers first, with 'groundwork verify --only kafka-controller'.

- name: unit-command-before-start
  pattern: '[Cc]ontrol process exited, code=(?<code>\w+),? status=(?<status>\S+)'
  means: a command that the unit runs in addition to its main program ended with ${status}
  next: Find the command in the status of the unit (ExecStartPre= and similar settings, including drop-ins).

- name: killed
  pattern: 'code=killed, status=9/KILL'
  means: the process was killed with SIGKILL, manually or by the kernel because memory ran out
  next: See 'kernel' and 'memory' in the diagnosis. If memory is low, lower the heap in the inventory.
