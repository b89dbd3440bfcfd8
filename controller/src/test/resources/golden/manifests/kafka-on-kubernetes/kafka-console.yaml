# Web console for Kafka. Written by Groundwork from the inventory.
apiVersion: v1
kind: Namespace
metadata:
  name: "kafka"
---
apiVersion: v1
kind: Service
metadata:
  name: kafka-console
  namespace: "kafka"
spec:
  selector:
    app.kubernetes.io/name: kafka-console
  ports:
    - {name: http, port: 8080, targetPort: 8080, protocol: TCP}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kafka-console
  namespace: "kafka"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka-console
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka-console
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
                    values: ["node3"]
      containers:
        - name: kafka-console
          image: "ghcr.io/kafbat/kafka-ui:v1.5.1"
          env:
            - {name: KAFKA_CLUSTERS_0_NAME, value: "streams"}
            - {name: KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS, value: "kafka.kafka.svc:9092"}
            - {name: AUTH_TYPE, value: LOGIN_FORM}
            - {name: SPRING_SECURITY_USER_NAME, value: "admin"}
            - {name: SPRING_SECURITY_USER_PASSWORD, valueFrom: {secretKeyRef: {name: kafka-console-read-only, key: password}}}
            # 'groundwork install' generates that Secret. Its password only allows reading.
            - {name: KAFKA_CLUSTERS_0_READONLY, value: "true"}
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
