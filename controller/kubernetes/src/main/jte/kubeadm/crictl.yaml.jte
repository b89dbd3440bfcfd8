@param io.groundwork.controller.component.kubeadm.node.TemplateModels.Crictl crictl
# Written by Groundwork; its next run undoes what is changed here.
runtime-endpoint: ${crictl.endpoint()}
image-endpoint: ${crictl.endpoint()}
timeout: 10
