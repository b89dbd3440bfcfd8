@import io.groundwork.inventory.tree.YamlText
@param io.groundwork.controller.component.kafkaconsole.ConsoleManifest console
# Web console for Kafka. Written by Groundwork from the inventory.
apiVersion: v1
kind: Namespace
metadata:
  name: ${YamlText.quoted(console.settings().namespace())}
---
apiVersion: v1
kind: Service
metadata:
  name: ${console.name()}
  namespace: ${YamlText.quoted(console.settings().namespace())}
spec:
  @if(console.nodePort() != null)
  type: NodePort
  @endif
  selector:
    app.kubernetes.io/name: ${console.name()}
  ports:
    @if(console.nodePort() != null)
    - {name: http, port: 8080, targetPort: 8080, nodePort: ${console.nodePort()}, protocol: TCP}
    @else
    - {name: http, port: 8080, targetPort: 8080, protocol: TCP}
    @endif
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${console.name()}
  namespace: ${YamlText.quoted(console.settings().namespace())}
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: ${console.name()}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: ${console.name()}
      @if(console.hasPassword())
      annotations:
        # Changes with the password, so that the pod restarts.
        checksum/password: ${YamlText.quoted(console.checksum())}
      @endif
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: kubernetes.io/hostname
                    operator: In
                    values: [${console.placement().nodeList()}]
      @if(!console.placement().tolerations().isEmpty())
      tolerations:
        @for(var toleration : console.placement().tolerations())
        - ${toleration}
        @endfor
      @endif
      containers:
        - name: ${console.name()}
          image: ${YamlText.quoted(console.settings().image())}
          env:
            - {name: KAFKA_CLUSTERS_0_NAME, value: ${YamlText.quoted(console.cluster())}}
            - {name: KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS, value: ${YamlText.quoted(console.brokers())}}
            - {name: AUTH_TYPE, value: LOGIN_FORM}
            - {name: SPRING_SECURITY_USER_NAME, value: ${YamlText.quoted(console.settings().user())}}
            - {name: SPRING_SECURITY_USER_PASSWORD, valueFrom: {secretKeyRef: {name: ${console.secret()}, key: password}}}
            @if(!console.hasPassword())
            # 'groundwork install' generates that Secret. Its password only allows reading.
            - {name: KAFKA_CLUSTERS_0_READONLY, value: "true"}
            @endif
          ports:
            - {name: http, containerPort: 8080, protocol: TCP}
          readinessProbe:
            httpGet:
              path: /actuator/health
              port: 8080
            periodSeconds: 5
            timeoutSeconds: 10
          resources:
            requests:
              memory: 512Mi
            limits:
              memory: 1Gi
          terminationMessagePolicy: FallbackToLogsOnError
