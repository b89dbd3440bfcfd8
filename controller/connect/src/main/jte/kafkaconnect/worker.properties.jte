@param io.groundwork.controller.component.kafkaconnect.worker.WorkerProperties file
# Written by Groundwork; its next run undoes what is changed here.
@for(String line : file.lines())
${line}
@endfor
