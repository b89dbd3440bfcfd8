package io.groundwork.controller.command.generate;

import io.groundwork.controller.command.execution.CommandExecution;
import io.groundwork.controller.command.execution.GlobalOptions;
import io.groundwork.controller.component.kafka.accounts.ClientFiles;
import io.groundwork.controller.component.kafka.accounts.LibrdkafkaConfig;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Report;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.inventory.Inventory;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Implements {@code groundwork client}. */
@Command(
    name = "client",
    description = {
      "Writes what a client of Kafka needs to log in as a user. Connects to no host.",
      "",
      "  client.properties      addresses and login, for Kafka's own tools and Java clients",
      "  librdkafka.properties  the same for kcat, and for Python, Go and .NET clients;",
      "                         with Kafka 4, a password needs librdkafka 2.6.1 or later",
      "  authority.pem          the certificate with which the client recognizes the brokers",
      "  client.pem             the user's own key and certificate, if it logs in with one"
    },
    footer = {
      "",
      "Examples:",
      "  groundwork client orders -i hosts.yaml -o orders",
      "  kafka-topics.sh --bootstrap-server 10.0.0.11:9094 --list \\",
      "    --command-config orders/client.properties",
      "  kcat -F orders/librdkafka.properties -L"
    })
public final class ClientCommand implements Callable<Integer> {
  @ParentCommand private GlobalOptions options = new GlobalOptions();

  @Mixin private GeneratedFiles generated = new GeneratedFiles();

  @Parameters(paramLabel = "USER", description = "Name of a user in components.security.users.")
  private String user = "";

  @Override
  public Integer call() {
    return new CommandExecution(options, CommandKind.REPORT).runOffline(this::write);
  }

  private void write(Inventory inventory, Report report) {
    Map<String, String> files = ClientFiles.of(inventory, user, generated.directory());
    files.forEach(
        (name, text) ->
            report.add(
                new Event.Note(null, "client", "wrote " + generated.write(name, text, true))));
    if (ClientFiles.havePassword(files) && LibrdkafkaConfig.needsNewVersion(inventory)) {
      report.add(new Event.Note(null, "client", LibrdkafkaConfig.LIMIT));
    }
  }
}
