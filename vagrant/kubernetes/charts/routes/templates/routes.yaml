apiVersion: lab.example.com/v1
kind: Pool
metadata: {name: default}
values: {{ toJson .Values | quote }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: routes}
spec:
  selector: {matchLabels: {app: routes}}
  template:
    metadata: {labels: {app: routes}}
    spec:
      hostNetwork: true
      tolerations: [{operator: Exists}]
      terminationGracePeriodSeconds: 1
      volumes: [{name: cni, hostPath: {path: /etc/cni/net.d, type: DirectoryOrCreate}}]
      containers:
        - name: routes
          image: {{ quote .Values.tools }}
          imagePullPolicy: Never
          securityContext: {runAsUser: 0, capabilities: {add: [NET_ADMIN]}}
          env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
          volumeMounts: [{name: cni, mountPath: /cni}]
          command:
            - bash
            - -ec
            - |
              {{- range $name, $node := .Values.nodes }}
              if [ "$NODE" = {{ $name }} ]; then own={{ $node.pods }}; else ip route replace {{ $node.pods }} via {{ $node.address }}; fi
              {{- end }}
              echo '{"cniVersion": "0.3.1", "name": "routes", "plugins": [{"type": "bridge", "bridge": "cni0", "isDefaultGateway": true,
                "ipam": {"type": "host-local", "subnet": "'"$own"'"}}]}' >/cni/new
              mv /cni/new /cni/10-routes.conflist
              exec sleep infinity
