@import io.groundwork.inventory.tree.YamlText
@param io.groundwork.controller.component.pulsar.PulsarValues pulsar
# Values for Pulsar's Helm chart ${pulsar.settings().chart().toString()}. Written by Groundwork from the inventory.
@if(pulsar.settings().image() != null)
defaultPulsarImageRepository: ${YamlText.quoted(pulsar.imageRepository())}
defaultPulsarImageTag: ${YamlText.quoted(pulsar.imageTag())}
@endif
@if(pulsar.domain() != null)
clusterDomain: ${YamlText.quoted(pulsar.domain())}
@endif
components:
  pulsar_manager: ${pulsar.settings().manager()}
# Groundwork creates the keys and tokens as Secrets, with the names that the chart expects.
auth:
  authentication: {enabled: true, jwt: {enabled: true, usingSecretKey: false}}
  authorization: {enabled: true}
  superUsers:
    @for(var each : pulsar.administrators())
    ${each.getKey()}: ${each.getValue()}
    @endfor
    @if(pulsar.settings().manager())
    # Without a token, the web console cannot talk to the brokers.
    manager: admin
    @endif
# Each volume is a directory on a node. Its label says what it is for.
# PodMonitors need Prometheus' operator, which the cluster may not have. The upgrade jobs are only for
# charts before 4.6, and could not run if all nodes have taints.
zookeeper:
  replicaCount: ${pulsar.replicas()}
  podMonitor: {enabled: false}
  statefulsetUpgrade: {enabled: false}
  nodeSelector: ${pulsar.nodeSelector()}
  tolerations: ${pulsar.tolerationList()}
  volumes:
    data: {size: ${pulsar.settings().zookeeperSize().text()}, ${pulsar.volume("zookeeper")}}
  # Once Pulsar has data, a member with an empty volume starts only if the others serve.
  additionalCommand: "[ ! -f /groundwork/empty-volume.sh ] || sh /groundwork/empty-volume.sh || exit 1;"
  extraVolumes: [{name: groundwork, configMap: {name: pulsar-complete, optional: true}}]
  extraVolumeMounts: [{name: groundwork, mountPath: /groundwork, readOnly: true}]
bookkeeper:
  replicaCount: ${pulsar.replicas()}
  podMonitor: {enabled: false}
  nodeSelector: ${pulsar.nodeSelector()}
  tolerations: ${pulsar.tolerationList()}
  volumes:
    journal: {size: ${pulsar.settings().journalSize().text()}, ${pulsar.volume("journal")}}
    ledgers: {size: ${pulsar.settings().ledgersSize().text()}, ${pulsar.volume("ledgers")}}
autorecovery:
  podMonitor: {enabled: false}
  nodeSelector: ${pulsar.nodeSelector()}
  tolerations: ${pulsar.tolerationList()}
broker:
  replicaCount: ${pulsar.replicas()}
  podMonitor: {enabled: false}
  statefulsetUpgrade: {enabled: false}
  nodeSelector: ${pulsar.nodeSelector()}
  tolerations: ${pulsar.tolerationList()}
  configData:
    managedLedgerDefaultEnsembleSize: "${pulsar.copies()}"
    managedLedgerDefaultWriteQuorum: "${pulsar.copies()}"
    managedLedgerDefaultAckQuorum: "${pulsar.copies()}"
proxy:
  replicaCount: ${pulsar.replicas()}
  podMonitor: {enabled: false}
  nodeSelector: ${pulsar.nodeSelector()}
  tolerations: ${pulsar.tolerationList()}
toolset:
  nodeSelector: ${pulsar.nodeSelector()}
  tolerations: ${pulsar.tolerationList()}
pulsar_metadata:
  tolerations: ${pulsar.tolerationList()}
@if(pulsar.settings().manager())
# Its PostgreSQL database runs in the same pod, and has a volume of its own.
pulsar_manager:
  nodeSelector: ${pulsar.nodeSelector()}
  tolerations: ${pulsar.tolerationList()}
  volumes:
    data: {size: 1Gi, ${pulsar.volume("manager")}}
@endif
# Monitoring of the cluster is not part of this.
victoria-metrics-k8s-stack:
  enabled: false
# Tells Groundwork which values the release has.
extraDeploy:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: pulsar-groundwork, namespace: ${YamlText.quoted(pulsar.settings().namespace())}}
    data: {revision: ${YamlText.quoted(pulsar.revision())}}
