@param io.groundwork.controller.component.shared.service.ServiceUnit unit
# Written by Groundwork; its next run undoes what is changed here.
[Unit]
Description=${unit.description()}
Documentation=${unit.documentation()}
Wants=network-online.target
After=network-online.target${unit.after()}${unit.mountLines()}

[Service]
User=${unit.user()}
Group=${unit.user()}
@if(unit.isJava())
Environment=JAVA_HOME=${unit.javaHome()}
@endif
Environment=GROUNDWORK_UNIT=${unit.marker()}
@if(unit.isJava())
WorkingDirectory=${unit.tmp()}
@endif
UMask=0027
LimitNOFILE=${unit.files()}
# What ${unit.isJava() ? "a Java" : "this"} service never needs; a drop-in can give it back.${unit.sandboxLines()}
# At every start, as root: what the process is about to read, for the next run to compare.
PermissionsStartOnly=true
ExecStartPre=-/bin/cp --parents ${unit.inputList()} ${unit.record()}/${unit.preparationLines()}
ExecStart=${unit.commandLine()}
@if(unit.isJava())
# 143 is a JVM that was asked to end.
SuccessExitStatus=143
@endif
Restart=on-failure
RestartSec=5
TimeoutStopSec=${unit.stopSeconds()}
SyslogIdentifier=${unit.serviceName()}

[Install]
WantedBy=multi-user.target
