@import io.groundwork.inventory.tree.YamlText
@param io.groundwork.controller.component.kubernetes.StaticVolumes storage
# ${storage.title()}. Written by Groundwork from the inventory.
@for(var name : storage.classes())
@if(!name.equals(storage.classes().get(0)))
---
@endif
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: ${YamlText.quoted(name)}
  @if(name.equals(storage.defaultClass()))
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
  @endif
# The volumes exist already: those below.
provisioner: kubernetes.io/no-provisioner
reclaimPolicy: Retain
# A pod's node is chosen together with its volume.
volumeBindingMode: WaitForFirstConsumer
@endfor
@for(var volume : storage.volumes())
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: ${YamlText.quoted(volume.name())}
  @if(!volume.purpose().isEmpty())
  labels:
    app.kubernetes.io/component: ${YamlText.quoted(volume.purpose())}
  @endif
spec:
  storageClassName: ${YamlText.quoted(volume.storageClass())}
  capacity:
    storage: ${volume.size().text()}
  accessModes: [ReadWriteOnce${volume.isShared() ? ", ReadWriteMany, ReadOnlyMany" : ""}]
  # Data stays when a claim is deleted.
  persistentVolumeReclaimPolicy: Retain
  @if(volume.isNfs())
  nfs:
    server: ${YamlText.quoted(volume.server())}
    path: ${YamlText.quoted(volume.path())}
  @else
  local:
    path: ${YamlText.quoted(volume.path())}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions:
            - key: kubernetes.io/hostname
              operator: In
              values: [${YamlText.quoted(volume.node())}]
  @endif
@endfor
