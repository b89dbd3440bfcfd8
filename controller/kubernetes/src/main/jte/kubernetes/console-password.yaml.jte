@import io.groundwork.inventory.tree.YamlText
@param io.groundwork.controller.component.kafkaconsole.ConsoleManifest console
# Login of Kafka's console. Written by Groundwork from the inventory.
apiVersion: v1
kind: Namespace
metadata:
  name: ${YamlText.quoted(console.settings().namespace())}
---
apiVersion: v1
kind: Secret
metadata:
  name: ${console.name()}
  namespace: ${YamlText.quoted(console.settings().namespace())}
type: Opaque
data:
  password: ${YamlText.quoted(console.encodedPassword())}
