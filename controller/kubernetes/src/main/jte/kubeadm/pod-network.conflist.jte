@param io.groundwork.controller.component.kubeadm.node.TemplateModels.PodNetwork network
{
  "cniVersion": "0.3.1",
  "name": "groundwork",
  "plugins": [
    {
      "type": "bridge",
      "bridge": "cni0",
      "isDefaultGateway": true,
      "hairpinMode": true,
      "ipam": {"type": "host-local", "ranges": [[{"subnet": "${network.own()}"}]]}
    },
    {"type": "portmap", "capabilities": {"portMappings": true}}
  ]
}
