@import io.groundwork.inventory.tree.YamlText
@param io.groundwork.controller.component.kubeadm.machine.PreflightConfig config
@if(config.join())
apiVersion: ${config.api()}
kind: JoinConfiguration
nodeRegistration:
  criSocket: ${config.socket()}
discovery:
  bootstrapToken:
    token: aaaaaa.aaaaaaaaaaaaaaaa
    apiServerEndpoint: 127.0.0.1:1
    unsafeSkipCAVerification: true
@else
apiVersion: ${config.api()}
kind: InitConfiguration
@if(!config.address().isEmpty())
localAPIEndpoint:
  advertiseAddress: ${YamlText.quoted(config.address())}
@endif
nodeRegistration:
  criSocket: ${config.socket()}
---
apiVersion: ${config.api()}
kind: ClusterConfiguration
kubernetesVersion: v${config.version()}
@endif
