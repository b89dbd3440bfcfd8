@import io.groundwork.agent.resource.kubernetes.ProgramSettings
@import io.groundwork.controller.component.kubeadm.cluster.ControlPlaneServer
@import io.groundwork.inventory.tree.YamlText
@param io.groundwork.controller.component.kubeadm.cluster.KubeadmConfig config
apiVersion: ${config.api()}
kind: ${config.joins() ? "JoinConfiguration" : "InitConfiguration"}
nodeRegistration:
  name: ${YamlText.quotedIfNeeded(config.nodeName())}
  criSocket: ${config.socket()}
  kubeletExtraArgs: ${config.kubeletArguments()}
  taints: ${config.taints()}
@if(!config.node().settings().kubelet().isEmpty())
patches: {directory: ${ProgramSettings.folder(ProgramSettings.KUBELET)}}
@endif
@if(config.joins())
discovery:
  bootstrapToken:
    apiServerEndpoint: ${YamlText.quoted(config.endpoint())}
    token: "@token@"
    caCertHashes: ["@ca-hash@"]
@if(config.isControlPlane())
controlPlane:
  localAPIEndpoint: ${config.localEndpoint()}
  certificateKey: "@certificate-key@"
@endif
@else
localAPIEndpoint: ${config.localEndpoint()}
# kubeadm always creates a token. Nodes join with others.
bootstrapTokens:
  - ttl: 1m0s
---
apiVersion: ${config.api()}
kind: ClusterConfiguration
kubernetesVersion: v${config.version()}
controlPlaneEndpoint: ${YamlText.quoted(config.endpoint())}
imageRepository: ${YamlText.quotedIfNeeded(config.imageRepository())}
@if(!config.dnsRepository().isEmpty())
dns:
  imageRepository: ${YamlText.quotedIfNeeded(config.dnsRepository())}
@endif
networking:
  podSubnet: ${YamlText.quotedIfNeeded(config.settings().podNetwork().text())}
  serviceSubnet: ${YamlText.quotedIfNeeded(config.settings().serviceNetwork().text())}
@if(config.settings().hasOwnDomain())
${"  "}dnsDomain: ${YamlText.quoted(config.settings().dnsDomain())}
@endif
@for(ControlPlaneServer server : ControlPlaneServer.all(config.settings()))
@if(server.hasSettings())
${config.section(server)}
@elseif(server.section().equals("controllerManager"))
controllerManager:
${"  "}extraArgs: ${config.arguments(server)}
@endif
@if(!server.given().names().isEmpty())
${"  "}certSANs: ${server.given().names().stream().map(YamlText::quoted).toList().toString()}
@endif
@endfor
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
<%-- The field is to be removed. Until then, systemd is also the default of kubeadm. --%>
@if(config.node().minorVersion().minor() < 38)
cgroupDriver: systemd
@endif
@if(config.importsImages())
# Unused images stay, because no registry could replace them.
imageGCHighThresholdPercent: 100
@endif
@if(!config.proxy().equals("{}"))
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
@if(config.node().isContainer())
# In a container, the limits of the kernel cannot be changed.
@endif
${config.proxy()}
@endif
@endif
