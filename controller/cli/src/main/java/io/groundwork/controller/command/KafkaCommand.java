package io.groundwork.controller.command;

import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.command.kafka.ToolOperation;
import io.groundwork.controller.component.kafka.tools.KafkaTool;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs one of Kafka's own client tools on a broker. */
@Command(
    name = "kafka",
    customSynopsis = "groundwork kafka [-i FILE] [--as USER] TOOL [ARGUMENTS...]",
    description = {
      "Runs one of Kafka's own client tools on a broker.",
      "",
      "Fills in the address and an administrator's login. All after TOOL belongs to the tool, as do"
          + " the input, the output, Ctrl-C and the exit code. It takes no lock.",
      "",
      "A file that an argument names is read on the broker, without privileges. For a file of this"
          + " machine, give /dev/stdin, and add < FILE."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork kafka topics --list",
      "  echo hello | groundwork kafka console-producer --topic hello",
      "  groundwork kafka --as orders console-consumer --topic orders --group orders-1"
    })
public final class KafkaCommand extends HostCommand {
  /** Groundwork's options. After the tool's name, the tool could read them as abbreviations. */
  private static final Set<String> OWN_OPTIONS = Set.of("-i", "--inventory", "--as");

  @Option(
      names = "--as",
      paramLabel = "USER",
      description = "Log in as this user of components.security.users.")
  private @Nullable String user;

  @Parameters(
      index = "0",
      paramLabel = "TOOL",
      completionCandidates = Tools.class,
      description = "One of: ${COMPLETION-CANDIDATES}.")
  private String tool = "";

  @Parameters(index = "1..*", paramLabel = "ARGUMENTS", description = "For kafka-TOOL.sh.")
  private List<String> arguments = List.of();

  @Override
  CommandKind kind() {
    return CommandKind.KAFKA;
  }

  @Override
  public Integer call() {
    CommandExecution execution = new CommandExecution(options, kind());
    if (options.output != GlobalOptions.Output.text) {
      return execution.refuse("the output of kafka is the tool's own", "Leave --output out.");
    } else if (!options.only.isEmpty()) {
      return execution.refuse("--only is not supported by kafka", "Select brokers with --limit.");
    } else if (arguments.stream().anyMatch(each -> OWN_OPTIONS.contains(each.split("=", 2)[0]))) {
      return execution.refuse(
          "-i and --as must precede the tool", "Write: groundwork kafka -i FILE --as USER TOOL");
    } else if (String.join("", arguments).contains("\ufffd")) {
      return execution.refuse("an argument is no text in your locale", "Write it in UTF-8.");
    }
    try {
      KafkaTool.named(tool).validate(arguments);
    } catch (InvalidInputException e) {
      return execution.refuse(e);
    }
    return execution.run(this);
  }

  @Override
  public void run(RunContext context) {
    new ToolOperation(KafkaTool.named(tool), arguments, user).run(context);
  }

  /** Lists the tools for the help. */
  static final class Tools implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return KafkaTool.words().iterator();
    }
  }
}
