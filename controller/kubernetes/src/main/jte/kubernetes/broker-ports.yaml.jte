@import io.groundwork.inventory.tree.YamlText
@param io.groundwork.controller.component.kuberneteskafka.BrokerNodePorts brokers
@for(var port : brokers.ports())
---
# For clients outside of the cluster: port ${port.nodePort()} of every node leads to ${port.pod()}.
apiVersion: v1
kind: Service
metadata:
  name: ${port.pod()}-external
  namespace: ${YamlText.quoted(brokers.service().namespace())}
spec:
  type: NodePort
  selector:
    statefulset.kubernetes.io/pod-name: ${port.pod()}
  ports:
    - {name: external, port: ${brokers.target()}, targetPort: ${brokers.target()}, nodePort: ${port.nodePort()}, protocol: TCP}
@endfor
