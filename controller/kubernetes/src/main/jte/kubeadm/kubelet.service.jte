@param io.groundwork.controller.component.kubeadm.node.TemplateModels.Kubelet model
# Written by Groundwork; its next run undoes what is changed here.
[Unit]
Description=kubelet, the node's agent of Kubernetes
Documentation=https://kubernetes.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=${model.program()}
# Until kubeadm has written its settings it ends at once and is started again.
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
