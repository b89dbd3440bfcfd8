@import io.groundwork.inventory.tree.YamlText
@param io.groundwork.controller.component.kubernetes.StatefulService service
# Written by Groundwork after the first complete start of ${service.name()}.
apiVersion: v1
kind: ConfigMap
metadata:
  name: ${service.name()}-complete
  namespace: ${YamlText.quoted(service.namespace())}
data:
  # From now on, a pod with an empty volume has lost its data. It starts only if the others have it.
  complete: "true"
