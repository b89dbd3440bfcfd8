package io.groundwork.controller.component.kafka.tools;

import io.groundwork.controller.component.FirstCommand;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;

/** The commands with which a user sends a message to an installed cluster, and reads it. */
public final class FirstMessage {
  private static final String TOPIC = " --topic hello";

  private FirstMessage() {}

  /** Returns them, after one that creates the topic if the brokers would not. */
  public static List<FirstCommand> commands(Inventory inventory) {
    List<FirstCommand> commands = new ArrayList<>();
    if (!inventory.with(Broker.NAME).stream()
        .allMatch(each -> Broker.settings(each).createsTopics())) {
      commands.add(
          new FirstCommand(
              "Create a topic", null, "kafka topics --create --if-not-exists" + TOPIC));
    }
    commands.add(new FirstCommand("Send a message", "hello", "kafka console-producer" + TOPIC));
    commands.add(
        new FirstCommand(
            "Read it",
            null,
            "kafka console-consumer" + TOPIC + " --from-beginning --max-messages 1"));
    return commands;
  }
}
