# Known vulnerabilities of the software that Groundwork installs, the most severe first for each product. The check
# 'vulnerabilities' compares this table with the versions of a cluster, and names 'date' as the age of the data.
# Compared with these sources:
#
#   Kafka      2026-11-21  kafka.apache.org/cve-list, and its records in CVEProject/cvelistV5
#   ZooKeeper  2026-11-16  zookeeper.apache.org/security.html, security.apache.org/projects/zookeeper
#   JDK        2026-11-23  openjdk.org/groups/vulnerability/advisories; version of the newest update: Eclipse Temurin
#   containerd 2027-01-02  releases/*.toml in containerd/containerd, and golang/vulndb
#   runc       2027-01-02  CHANGELOG.md in opencontainers/runc, and golang/vulndb
#   helm       2027-01-02  the blog in helm/helm-www, and golang/vulndb
#
# A row has the product, the name of the vulnerability, what an attacker can do, the affected versions, and the
# versions that fix it. 'A to B' includes B, 'A before B' does not. Rows that matter only with some setting have
# 'needs': a regular expression that must match a line (name=value) of the product's properties in the inventory.
#
# Left out: vulnerabilities of clients, Kafka Connect and Kafka Streams; those fixed before Kafka 3.5 and ZooKeeper
# 3.5.5; CVE-2026-41115, an error in Kafka's documentation; OpenJDK's updates of 2026-10-21 and 2026-10-24, which
# only remove certificates, and those before July 2026. Of containerd, runc and helm: those fixed before July 2025, and fixes in
# series that have ended. Where only release notes name an advisory, it affects the series from the oldest to the newest with a fix.

date: 2026-11-23
vulnerabilities:

  # --- Kafka ---

  - product: Kafka
    name: CVE-2026-111115
    effect: any client can exhaust the broker's memory, even before it logs in
    affected: 2.4.0 to 4.1.2, 4.2.0 to 4.2.1, 4.3.0 to 4.3.1
    fixed: 4.2.2, 4.3.2, 4.4.0

  - product: Kafka
    name: CVE-2026-111108
    effect: a few requests can exhaust the broker's memory
    affected: 3.3.0 to 4.1.2, 4.2.0 to 4.2.1, 4.3.0 to 4.3.1
    fixed: 4.2.2, 4.3.2, 4.4.0

  - product: Kafka
    name: CVE-2026-110985
    effect: without sasl.oauthbearer.jwks.endpoint.url, a client can log in as any user
    affected: 4.1.0 to 4.1.2, 4.2.0 to 4.2.1, 4.3.0 to 4.3.0
    fixed: 4.2.2, 4.3.1, 4.4.0
    needs: OAUTHBEARER

  - product: Kafka
    name: CVE-2026-33557
    effect: a client can log in as any user with a token that it wrote itself
    affected: 4.1.0 to 4.1.1
    fixed: 4.1.2, 4.2.0
    needs: OAUTHBEARER

  - product: Kafka
    name: CVE-2025-27818
    effect: a client that may change configurations can run its own code in the broker
    affected: 2.3.0 to 3.9.0
    fixed: 3.9.1, 4.0.0

  # Without an authorizer, every client may do this anyway.
  - product: Kafka
    name: CVE-2026-112375
    effect: any user can read files of the broker's machine, without any ACL
    affected: 3.2.0 to 4.1.2, 4.2.0 to 4.2.1, 4.3.0 to 4.3.1
    fixed: 4.2.2, 4.3.2, 4.4.0
    needs: ^authorizer\.class\.name=

  # The fixed versions also need a limit in max.decompressed.message.bytes.
  - product: Kafka
    name: CVE-2026-114349
    effect: clients that may write to a topic can crash brokers and stop compaction
    affected: 0.11.0.0 to 4.1.2, 4.2.0 to 4.2.1, 4.3.0 to 4.3.1
    fixed: 4.2.2, 4.3.2, 4.4.0

  - product: Kafka
    name: CVE-2026-111073
    effect: a client's metrics can exhaust the broker's memory
    affected: 3.7.0 to 4.1.2, 4.2.0 to 4.2.1, 4.3.0 to 4.3.0
    fixed: 4.2.2, 4.3.1, 4.4.0

  - product: Kafka
    name: CVE-2023-34455
    effect: Snappy data of a producer can exhaust the broker's memory
    affected: 0.8.0 to 3.5.0
    fixed: 3.5.1

  - product: Kafka
    name: CVE-2024-56128
    effect: without TLS, a SCRAM login that was recorded in the network can be repeated
    affected: 0.10.2.0 to 3.7.1, 3.8.0 to 3.8.0
    fixed: 3.7.2, 3.8.1, 3.9.0
    needs: SCRAM

  - product: Kafka
    name: CVE-2026-110952
    effect: without sasl.oauthbearer.expected.issuer and .audience, tokens for other services are accepted
    affected: 3.1.0 before 4.4.0
    fixed: 4.4.0
    needs: OAUTHBEARER

  # Affects KRaft controllers from 2.8.0 on. A row cannot tell Kafka 3 with controllers from Kafka 3 with ZooKeeper, so it begins at 4.0.
  - product: Kafka
    name: CVE-2026-83525
    effect: a client with the permission CLUSTER_ACTION can crash the controllers
    affected: 4.0.0 before 4.2.2, 4.3.0 before 4.3.2
    fixed: 4.2.2, 4.3.2, 4.4.0

  # --- ZooKeeper ---

  - product: ZooKeeper
    name: CVE-2026-100300
    effect: any client can crash all servers for good, by writing below /zookeeper/quota
    affected: 3.5.0 to 3.8.7, 3.9.0 to 3.9.6
    fixed: 3.8.8, 3.9.7

  # The record also lists 3.8.8 and 3.9.7 as affected; its text says that they fix it.
  - product: ZooKeeper
    name: CVE-2026-115448
    effect: any client that may create znodes can crash all servers for good
    affected: 3.8.0 to 3.8.7, 3.9.0 to 3.9.6
    fixed: 3.8.8, 3.9.7

  - product: ZooKeeper
    name: CVE-2026-100252
    effect: a client that logs in with SASL can take the identity of another user, even of the super user
    affected: 3.8.0 to 3.8.7, 3.9.0 to 3.9.6
    fixed: 3.8.8, 3.9.7
    needs: SASLAuthenticationProvider

  - product: ZooKeeper
    name: CVE-2026-79993
    effect: any client can delete empty znodes, whatever their ACLs
    affected: 3.8.0 to 3.8.6, 3.9.0 to 3.9.5
    fixed: 3.8.7, 3.9.6

  - product: ZooKeeper
    name: CVE-2023-44981
    effect: any machine can join the ensemble and change all data
    affected: 3.5.0 to 3.7.1, 3.8.0 to 3.8.2, 3.9.0 to 3.9.0
    fixed: 3.7.2, 3.8.3, 3.9.1
    needs: ^quorum\.auth\.enableSasl=true

  - product: ZooKeeper
    name: CVE-2026-100302
    effect: one small request can exhaust a server's memory
    affected: 3.7.0 to 3.8.7, 3.9.0 to 3.9.6
    fixed: 3.8.8, 3.9.7

  - product: ZooKeeper
    name: CVE-2026-59739
    effect: a client can learn the names of znodes that it may not read
    affected: 3.8.0 to 3.8.6, 3.9.0 to 3.9.5
    fixed: 3.8.7, 3.9.6

  - product: ZooKeeper
    name: CVE-2024-23944
    effect: a client can learn the names of znodes that it may not read, by watching their parent
    affected: 3.6.0 to 3.7.2, 3.8.0 to 3.8.3, 3.9.0 to 3.9.1
    fixed: 3.8.4, 3.9.2

  - product: ZooKeeper
    name: CVE-2026-24281
    effect: a machine with a trusted certificate can pretend to be another one
    affected: 3.8.0 to 3.8.5, 3.9.0 to 3.9.4
    fixed: 3.8.6, 3.9.5
    needs: (?i)^(ssl|secureClientPort)

  - product: ZooKeeper
    name: CVE-2026-59969
    effect: in FIPS mode, a machine with a trusted certificate can join the ensemble as another one
    affected: 3.8.0 to 3.8.6, 3.9.0 to 3.9.5
    fixed: 3.8.7, 3.9.6
    needs: ^sslQuorum=true

  - product: ZooKeeper
    name: CVE-2024-51504
    effect: a client can pass the AdminServer's check of its IP address with a forged header
    affected: 3.9.0 before 3.9.3
    fixed: 3.9.3
    needs: ^admin\.enableServer=true

  - product: ZooKeeper
    name: CVE-2025-58457
    effect: users without the permission can take and restore snapshots through the AdminServer
    affected: 3.9.0 before 3.9.4
    fixed: 3.9.4
    needs: ^admin\.enableServer=true

  - product: ZooKeeper
    name: CVE-2026-84439
    effect: a client can forge entries of the audit log
    affected: 3.8.0 to 3.8.6, 3.9.0 to 3.9.5
    fixed: 3.8.7, 3.9.6
    needs: ^audit\.enable=true

  - product: ZooKeeper
    name: CVE-2026-100235
    effect: for a moment, a client can go on writing after its permission was revoked
    affected: 3.5.0 to 3.8.7, 3.9.0 to 3.9.6
    fixed: 3.8.8, 3.9.7

  - product: ZooKeeper
    name: CVE-2026-84501
    effect: any client can forge lines of the log
    affected: 3.8.0 to 3.8.6, 3.9.0 to 3.9.5
    fixed: 3.8.7, 3.9.6

  # --- JDK (the number of vulnerabilities differs between Java 17, 21 and 25) ---

  - product: JDK
    name: those fixed on 2026-11-17
    effect: 8 to 10, one of which lets Base64 data from the network run code
    affected: 17 to 17.0.21.0.3, 21 to 21.0.13.0.3, 25 to 25.0.5.0.3
    fixed: 17.0.21.1, 21.0.13.1, 25.0.5.1

  - product: JDK
    name: those fixed on 2026-10-20
    effect: 36 to 39
    affected: 17 to 17.0.20.1, 21 to 21.0.12.1, 25 to 25.0.4.1
    fixed: 17.0.21, 21.0.13, 25.0.5

  - product: JDK
    name: those fixed on 2026-08-18
    effect: 3 or 4
    affected: 17 to 17.0.20, 21 to 21.0.12, 25 to 25.0.4
    fixed: 17.0.20.1, 21.0.12.1, 25.0.4.1

  - product: JDK
    name: those fixed on 2026-07-21
    effect: 9
    affected: 17 to 17.0.19, 21 to 21.0.11, 25 to 25.0.3
    fixed: 17.0.20, 21.0.12, 25.0.4

  # --- containerd ---

  - product: containerd
    name: CVE-2026-53488
    effect: a label of an image can run commands as root on the node
    affected: 1.7.0 before 1.7.33, 2.0.0 before 2.0.10, 2.1.0 before 2.1.9, 2.2.0 before 2.2.5, 2.3.0 before 2.3.2
    fixed: 2.0.10, 2.3.2

  - product: containerd
    name: CVE-2026-95837
    effect: a container that is restored from a checkpoint escapes its security context
    affected: 2.1.0 before 2.2.7, 2.3.0 before 2.3.4
    fixed: 2.3.4

  - product: containerd
    name: CVE-2026-50195, CVE-2026-53489 and CVE-2026-53492
    effect: a checkpoint can replace the tags of images, read files of the node, and claim its devices
    affected: 2.1.0 before 2.1.9, 2.2.0 before 2.2.5, 2.3.0 before 2.3.2
    fixed: 2.3.2

  - product: containerd
    name: CVE-2026-46680
    effect: an image can run as root in spite of runAsNonRoot
    affected: 1.7.27 before 1.7.32, 2.0.4 before 2.0.9, 2.1.0 before 2.1.8, 2.2.0 before 2.2.4, 2.3.0 before 2.3.1
    fixed: 2.0.9, 2.3.1

  - product: containerd
    name: CVE-2024-25621
    effect: users of the node can gain rights through containerd's directories
    affected: 1.0.0 before 1.7.29, 2.0.0 before 2.0.7, 2.1.0 before 2.1.5
    fixed: 2.0.7

  - product: containerd
    name: CVE-2026-95839
    effect: an image can crash containerd
    affected: 2.2.0 before 2.2.10, 2.3.0 before 2.3.7, 2.4.0 before 2.4.2
    fixed: 2.3.7, 2.4.2

  - product: containerd
    name: CVE-2026-53490, CVE-2026-156993 and CVE-2026-156994
    effect: fixed on 2026-12-22
    affected: 2.0.0 before 2.0.15, 2.1.0 before 2.3.9, 2.4.0 before 2.4.4
    fixed: 2.0.15, 2.3.9, 2.4.4

  - product: containerd
    name: CVE-2026-53493
    effect: the index of an image can exhaust the node during a pull
    affected: 1.0.0 before 1.7.36, 2.0.0 before 2.0.13, 2.1.0 before 2.2.9, 2.3.0 before 2.3.6, 2.4.0 before 2.4.1
    fixed: 2.0.13, 2.3.6, 2.4.1

  - product: containerd
    name: CVE-2026-53495
    effect: the probes and hooks of a pod can exhaust the node's memory
    affected: 1.0.0 before 1.7.35, 2.0.0 before 2.0.12, 2.2.0 before 2.2.8, 2.3.0 before 2.3.5
    fixed: 2.0.12, 2.3.5

  - product: containerd
    name: CVE-2026-95838
    effect: the layers of an image can exhaust the node while they are unpacked
    affected: 1.0.0 before 1.7.35, 2.0.0 before 2.0.12, 2.2.0 before 2.2.8, 2.3.0 before 2.3.5
    fixed: 2.0.12, 2.3.5

  - product: containerd
    name: CVE-2026-47262
    effect: the groups of an image can exhaust containerd
    affected: 1.7.0 before 1.7.33, 2.0.0 before 2.0.10, 2.1.0 before 2.1.9, 2.2.0 before 2.2.5, 2.3.0 before 2.3.2
    fixed: 2.0.10, 2.3.2

  - product: containerd
    name: CVE-2025-64329
    effect: attaching to a container can exhaust the node's memory
    affected: 1.0.0 before 1.7.29, 2.0.0 before 2.0.7, 2.1.0 before 2.1.5
    fixed: 2.0.7

  - product: containerd
    name: GHSA-hc94-p972-ch66
    effect: fixed on 2026-10-13
    affected: 2.0.0 before 2.0.14, 2.1.0 before 2.2.10, 2.3.0 before 2.3.7, 2.4.0 before 2.4.2
    fixed: 2.0.14, 2.3.7, 2.4.2

  - product: containerd
    name: GHSA-8647-2jxj-p2rc
    effect: fixed on 2026-10-13
    affected: 2.2.0 before 2.2.10, 2.3.0 before 2.3.7, 2.4.0 before 2.4.2
    fixed: 2.3.7, 2.4.2

  - product: containerd
    name: GHSA-5p7c-hggf-c748
    effect: fixed on 2026-10-13
    affected: 2.2.0 before 2.2.10, 2.3.0 before 2.3.7
    fixed: 2.3.7

  # --- runc ---

  - product: runc
    name: CVE-2025-31133, CVE-2025-52565 and CVE-2025-52881
    effect: a container can escape to the node
    affected: 1.0.0 before 1.2.8, 1.3.0 before 1.3.3
    fixed: 1.4.0

  - product: runc
    name: CVE-2026-151720
    effect: through a mount with tmpcopyup, a container can read and write files of the node
    affected: 1.4.0 before 1.4.5, 1.5.0 before 1.5.4, 1.6.0 before 1.6.1
    fixed: 1.4.5, 1.5.4, 1.6.1

  - product: runc
    name: CVE-2026-119101
    effect: an image that is restored from a checkpoint can mount any directory of the node
    affected: 1.3.0 before 1.3.7, 1.4.0 before 1.4.4, 1.5.0 before 1.5.3
    fixed: 1.4.4, 1.5.3, 1.6.0

  - product: runc
    name: CVE-2026-135844
    effect: a huge /etc/passwd in an image can exhaust the node's memory
    affected: 1.5.0 before 1.5.4
    fixed: 1.5.4, 1.6.0

  - product: runc
    name: CVE-2026-41579
    effect: an image whose /dev is a link can change some files of the node
    affected: 1.0.0 before 1.3.6, 1.4.0 before 1.4.3
    fixed: 1.4.3, 1.5.0

  # --- helm ---

  - product: helm
    name: CVE-2025-53547
    effect: a chart can run code when its dependencies are updated
    affected: 3.0.0 before 3.18.4
    fixed: 3.18.4

  - product: helm
    name: CVE-2026-35204 and CVE-2026-35205
    effect: a plug-in can write any file, and be installed without its signature
    affected: 4.0.0 before 4.1.4
    fixed: 4.1.4

  - product: helm
    name: GHSA-7jrj-346p-74mh
    effect: a repository can replace the cached chart of another one
    affected: 4.0.0 to 4.3.2
    fixed: 4.3.3

  - product: helm
    name: GHSA-93vf-7wpc-3qjq
    effect: the schema of a chart can make helm fetch any URL or file
    affected: 3.0.0 to 3.22.1, 4.0.0 to 4.3.2
    fixed: 3.22.2, 4.3.3

  - product: helm
    name: GHSA-57p9-mwjh-ccg7, GHSA-h9jf-x595-f46h and GHSA-2hw7-vh8c-mm54
    effect: a chart or a repository can exhaust the memory
    affected: 3.0.0 to 3.22.1, 4.0.0 to 4.3.2
    fixed: 3.22.2, 4.3.3

  - product: helm
    name: GHSA-pc4m-vgvp-h97q
    effect: dependencies without a signature pass --verify
    affected: 3.0.0 to 3.22.1, 4.0.0 to 4.3.2
    fixed: 3.22.2, 4.3.3

  - product: helm
    name: GHSA-qjw6-785x-f32h
    effect: the registries of a chart's dependencies get your password
    affected: 3.0.0 to 3.22.1, 4.0.0 to 4.3.2
    fixed: 3.22.2, 4.3.3

  - product: helm
    name: CVE-2026-35206
    effect: the name of a chart can redirect its unpacking
    affected: 3.0.0 before 3.20.2
    fixed: 3.20.2

  - product: helm
    name: CVE-2025-55198 and CVE-2025-55199
    effect: a chart can crash helm, or exhaust the memory
    affected: 3.0.0 before 3.18.5
    fixed: 3.18.5
