@param io.groundwork.controller.component.kubeadm.node.TemplateModels.Containerd containerd
# Written by Groundwork; its next run undoes what is changed here. What stood here first is in
# config.toml.before-groundwork. Registries and their mirrors belong into /etc/containerd/certs.d.
@if(containerd.modern())
version = 3

[plugins.'io.containerd.cri.v1.images'.pinned_images]
  sandbox = "${containerd.sandboxImage()}"

[plugins.'io.containerd.cri.v1.images'.registry]
  config_path = "/etc/containerd/certs.d"

@if(containerd.isContainer())
[plugins.'io.containerd.cri.v1.runtime']
  # Pods could not start otherwise, because a container may not lower the OOM score of a process.
  restrict_oom_score_adj = true

@endif
[plugins.'io.containerd.cri.v1.runtime'.cni]
  bin_dir = "/opt/cni/bin"
  conf_dir = "/etc/cni/net.d"

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
  runtime_type = "io.containerd.runc.v2"

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
  SystemdCgroup = true
@else
version = 2

[plugins."io.containerd.grpc.v1.cri"]
  @if(containerd.isContainer())
  # Pods could not start otherwise, because a container may not lower the OOM score of a process.
  restrict_oom_score_adj = true
  @endif
  sandbox_image = "${containerd.sandboxImage()}"

[plugins."io.containerd.grpc.v1.cri".registry]
  config_path = "/etc/containerd/certs.d"

[plugins."io.containerd.grpc.v1.cri".cni]
  bin_dir = "/opt/cni/bin"
  conf_dir = "/etc/cni/net.d"

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
  runtime_type = "io.containerd.runc.v2"

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
  SystemdCgroup = true
@endif
