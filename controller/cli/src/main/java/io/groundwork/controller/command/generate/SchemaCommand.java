package io.groundwork.controller.command.generate;

import io.groundwork.controller.command.execution.ComponentRegistry;
import io.groundwork.controller.report.Terminal;
import io.groundwork.inventory.schema.InventorySchema;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** Implements {@code groundwork schema}. */
@Command(
    name = "schema",
    description = "Prints the JSON Schema of hosts.yaml, for editors.",
    footer = {"", "Examples:", "  groundwork schema > hosts.schema.json"})
public final class SchemaCommand implements Callable<Integer> {

  @Override
  public Integer call() {
    Terminal.say(InventorySchema.generate(new ComponentRegistry().schemas()));
    return 0;
  }
}
