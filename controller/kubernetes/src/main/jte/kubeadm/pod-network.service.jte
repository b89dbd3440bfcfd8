@param io.groundwork.controller.component.kubeadm.node.TemplateModels.PodNetwork network
# Written by Groundwork; its next run undoes what is changed here.
[Unit]
Description=Routes to the pods on other Kubernetes nodes
Wants=network-online.target
After=network-online.target
Before=kubelet.service

[Service]
Type=oneshot
RemainAfterExit=yes
@for(java.util.Map.Entry<String, String> route : network.gateways().entrySet())
ExecStart=/usr/bin/env ip route replace ${route.getKey()} via ${route.getValue()}
@endfor
# Outside of the cluster, pods appear with the address of their node. The rule is deleted first, so that there is only one.
ExecStart=-/usr/bin/env iptables -w -t nat -D POSTROUTING ${network.masquerade()}
ExecStart=/usr/bin/env iptables -w -t nat -A POSTROUTING ${network.masquerade()}
ExecStop=-/usr/bin/env iptables -w -t nat -D POSTROUTING ${network.masquerade()}

[Install]
WantedBy=multi-user.target
