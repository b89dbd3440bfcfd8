package io.groundwork.controller.lab;

import io.groundwork.controller.fixture.AdviceFollower;
import io.groundwork.controller.fixture.AdviceJson;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.inventory.SecretPrograms.Ending;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Follows Groundwork's advice on the lab, with a script for each kind of work on a host. */
public final class ScriptedOperator extends AdviceFollower {
  private final Lab lab;
  private final HostsYaml inventory;
  private final Set<Premise> known;
  private final Map<HostTask, String> scripts = new EnumMap<>(HostTask.class);
  private Duration limit = Duration.ofMinutes(8);

  public ScriptedOperator(Lab lab, HostsYaml inventory, Premise... known) {
    this.lab = lab;
    this.inventory = inventory;
    this.known = Set.of(known);
  }

  public ScriptedOperator able(HostTask task, String script) {
    scripts.put(task, script);
    return this;
  }

  /** Fails if a command takes longer. */
  public ScriptedOperator within(Duration most) {
    limit = most;
    return this;
  }

  /** Runs one command with JSON output. */
  public CommandOutput once(String... command) {
    Stream<String> options = Stream.of("-i", inventory.write().toString(), "--output", "json");
    return Groundwork.start(Stream.concat(Stream.of(command), options).toArray(String[]::new))
        .await(limit);
  }

  @Override
  public Ending run(List<String> command) {
    CommandOutput output = once(command.toArray(String[]::new));
    List<JsonNode> errors =
        output.events().stream()
            .filter(each ->
                each.path("level").asString("").equals("error")
                    || each.path("check").asString("").equals("disk-full")
                    || (!each.has("level") && (each.has("why") || each.has("error"))))
            .toList();
    String problems = errors.stream().map(JsonNode::toString).collect(Collectors.joining("\n"));
    System.out.println(
        command
            + ": exit "
            + output.exit()
            + " after "
            + output.millis() / 1000
            + " s\n"
            + problems);
    return new Ending(
        command,
        output.exit(),
        errors.stream()
            .map(each -> new Offer(each.path("host").stringValue(null), AdviceJson.read(each)))
            .toList(),
        problems);
  }

  @Override
  protected boolean holds(Premise premise, @Nullable String host) {
    return known.contains(premise);
  }

  @Override
  protected void carryOut(AdviceStep.OnHost step) {
    lab.asRoot(
        step.host(),
        switch (step.task()) {
          case STOP_UNIT -> "systemctl stop " + step.subject();
          case RUN_AS_ROOT -> step.subject();
          default -> Objects.requireNonNull(scripts.get(step.task()), this::journal);
        });
  }

  @Override
  protected void edit(AdviceStep.EditInventory step) {
    inventory.set("/" + String.join("/", step.keys()), Objects.requireNonNull(step.value()));
  }
}
