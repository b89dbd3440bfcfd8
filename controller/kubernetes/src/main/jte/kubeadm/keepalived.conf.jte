@param io.groundwork.controller.component.kubeadm.cluster.Keepalived keepalived
# Written by Groundwork; its next run undoes what is changed here.
global_defs {
  script_user root
  enable_script_security
}
vrrp_script api_server {
  script "${keepalived.healthCheck()}"
  interval 2
  timeout 5
  fall 2
  rise 1
}
${keepalived.instance()}
  state BACKUP
  # A control plane that returns leaves the address where it is.
  nopreempt
  interface ${keepalived.device().orElse("unknown")}
  virtual_router_id ${keepalived.routerId()}
  priority ${keepalived.priority()}
  advert_int 1
  garp_master_refresh 60
@if(!keepalived.peers().isEmpty())
  # Unicast keeps these packets from other VRRP routers of the network.
  unicast_src_ip ${keepalived.node().host().address()}
  unicast_peer {
@for(String peer : keepalived.peers())
    ${peer}
@endfor
  }
@endif
  virtual_ipaddress {
    ${keepalived.address()}/32
  }
  track_script {
    api_server
  }
}
