@import io.groundwork.inventory.tree.YamlText
@import io.groundwork.controller.component.kubernetes.StatefulService
@param StatefulService service
# ${service.title()}. Written by Groundwork from the inventory.
apiVersion: v1
kind: Namespace
metadata:
  name: ${YamlText.quoted(service.namespace())}
---
# The files that the pods read when they start.
apiVersion: v1
kind: ConfigMap
metadata:
  name: ${service.name()}
  namespace: ${YamlText.quoted(service.namespace())}
data:
  @for(var file : service.podFiles())
  ${file.name()}: |
${file.indented()}
  @endfor
@if(!service.permanentFiles().isEmpty())
---
# Decided when the service was installed. Its data depend on it, so it cannot be changed.
apiVersion: v1
kind: ConfigMap
metadata:
  name: ${service.name()}-permanent
  namespace: ${YamlText.quoted(service.namespace())}
immutable: true
data:
  @for(var file : service.permanentFiles())
  ${file.name()}: |
${file.indented()}
  @endfor
@endif
---
# Gives each pod a name of its own: ${service.name()}-0.${service.headless()}.
apiVersion: v1
kind: Service
metadata:
  name: ${service.headless()}
  namespace: ${YamlText.quoted(service.namespace())}
spec:
  clusterIP: None
  # The pods must find each other before they can be ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: ${service.name()}
  ports:
    @for(var port : service.container().ports())
    - {name: ${port.name()}, port: ${port.number()}, targetPort: ${port.number()}, protocol: TCP}
    @endfor
---
# For clients in the cluster: any pod that is ready.
apiVersion: v1
kind: Service
metadata:
  name: ${service.name()}
  namespace: ${YamlText.quoted(service.namespace())}
spec:
  selector:
    app.kubernetes.io/name: ${service.name()}
  ports:
    @for(var port : service.container().ports().subList(0, 1))
    - {name: ${port.name()}, port: ${port.number()}, targetPort: ${port.number()}, protocol: TCP}
    @endfor
---
# Nodes that are drained may stop only one pod at a time.
apiVersion: ${service.disruptionApi()}
kind: PodDisruptionBudget
metadata:
  name: ${service.name()}
  namespace: ${YamlText.quoted(service.namespace())}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: ${service.name()}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ${service.name()}
  namespace: ${YamlText.quoted(service.namespace())}
spec:
  serviceName: ${service.headless()}
  replicas: ${service.replicas()}
  # The first start needs a majority, so the pods do not wait for each other. Changes still restart
  # them one after another.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  @if(service.canWait())
  # Time to catch up with the others before the next one restarts.
  minReadySeconds: ${service.catchUpSeconds()}
  @endif
  selector:
    matchLabels:
      app.kubernetes.io/name: ${service.name()}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: ${service.name()}
      annotations:
        # Changes with the files, so that the pods restart.
        checksum/config: ${YamlText.quoted(service.checksum())}
    spec:
      # Variables for each service of the namespace would change the configuration.
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        runAsUser: ${StatefulService.USER}
        runAsGroup: ${StatefulService.USER}
        fsGroup: ${StatefulService.USER}
        fsGroupChangePolicy: OnRootMismatch
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: kubernetes.io/hostname
                    operator: In
                    values: [${service.placement().nodeList()}]
        # Two pods on one node would fail together.
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: ${service.name()}
      @if(!service.placement().tolerations().isEmpty())
      tolerations:
        @for(var toleration : service.placement().tolerations())
        - ${toleration}
        @endfor
      @endif
      containers:
        - name: ${service.name()}
          image: ${YamlText.quoted(service.container().image())}
          command: [sh, ${StatefulService.CONFIG}/start.sh]
          env:
            @for(var variable : service.container().environment())
            - ${variable.yaml()}
            @endfor
          ports:
            @for(var port : service.container().ports())
            - {name: ${port.name()}, containerPort: ${port.number()}, protocol: TCP}
            @endfor
          # There is no liveness probe: a start that recovers much data must not be interrupted.
          readinessProbe:
            @if(service.container().readyCommand().isEmpty())
            tcpSocket:
              port: ${service.container().ports().get(0).number()}
            @else
            exec:
              command: ${service.container().readyCommandList()}
            @endif
            periodSeconds: 5
            timeoutSeconds: 10
          resources:
            requests:
              memory: ${service.container().memoryRequest()}
            limits:
              memory: ${service.container().memoryLimit()}
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: data, mountPath: ${StatefulService.DATA}}
            - {name: config, mountPath: ${StatefulService.CONFIG}}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          projected:
            sources:
              - configMap: {name: ${service.name()}}
              @if(!service.permanentFiles().isEmpty())
              - configMap: {name: ${service.name()}-permanent}
              @endif
              # Exists from the first complete start on.
              - configMap: {name: ${service.name()}-complete, optional: true}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: ${YamlText.quoted(service.storage().storageClass())}
        resources:
          requests:
            storage: ${service.storage().size().text()}
