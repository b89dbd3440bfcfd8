@param io.groundwork.controller.component.kubeadm.node.TemplateModels.Containerd containerd
# Written by Groundwork; its next run undoes what is changed here.
[Unit]
Description=containerd container runtime
Documentation=https://containerd.io
After=network.target local-fs.target

[Service]
Type=notify
ExecStart=/usr/local/bin/containerd
# Containers go on while containerd restarts; their control groups are its own to manage.
Delegate=yes
KillMode=process
Restart=always
RestartSec=5
LimitNPROC=infinity
LimitCORE=infinity
LimitNOFILE=1048576
TasksMax=infinity
OOMScoreAdjust=-999

[Install]
WantedBy=multi-user.target
