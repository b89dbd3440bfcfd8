@param io.groundwork.controller.component.kubeadm.node.TemplateModels.DropIn dropIn
# Written by Groundwork; its next run undoes what is changed here.
[Service]
# At every start: what the process is about to read, for the next run to compare.
ExecStartPre=-/bin/cp --parents ${String.join(" ", dropIn.inputs())} ${dropIn.record()}/
@if(!dropIn.programs().isEmpty())
# Changes with the programs given: ${dropIn.programs()}
@endif
