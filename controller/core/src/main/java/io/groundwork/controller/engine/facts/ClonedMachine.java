package io.groundwork.controller.engine.facts;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A machine that has the records and ids of another host, as a clone has.
 *
 * @param original the other host, as this machine has recorded it
 * @param isNew whether the cluster does not have this host yet
 */
public record ClonedMachine(
    String host, Facts facts, InstalledHost original, OriginalState state, boolean isNew) {

  /** Unless the original is intact, this machine may have the only copy of its data. */
  public enum OriginalState {
    INTACT("answers, and has its data"),
    UNREACHABLE("cannot be reached"),
    WITHOUT_DATA("lacks its data"),
    UNLISTED("is not in the inventory");

    private final String text;

    OriginalState(String text) {
      this.text = text;
    }
  }

  /** Returns the data directories of the original's member. */
  public List<String> directories(String component) {
    return original.values(component, InstalledHost.DIRECTORIES);
  }

  /** Returns the names by which {@code --lose} must give up these directories. */
  public List<String> losses(List<String> directories) {
    return state == OriginalState.INTACT
        ? List.of()
        : directories.stream().map(path -> original.name() + ":" + path).toList();
  }

  public Event.Failed failure() {
    String seen =
        "it has the records of %s (%s), with the ids %s; %s %s"
            .formatted(
                original.name(),
                original.address(),
                original.ids().entrySet().stream()
                    .map(each -> each.getKey() + " " + each.getValue())
                    .collect(Collectors.joining(", ")),
                original.name(),
                state.text);
    List<String> losses = losses(directoriesWithFiles());
    return new Event.Failed(
        host,
        "a copy of " + original.name(),
        seen + (losses.isEmpty() ? "" : ", so this machine may have the only copy of its data"),
        losses.isEmpty() ? Advice.of(rebuild()) : withoutOriginal(losses),
        ExitCodes.FAILED);
  }

  private List<String> directoriesWithFiles() {
    HostData data = HostData.of(facts);
    return original.ids().keySet().stream()
        .flatMap(component -> directories(component).stream())
        .filter(path -> data.state(path).map(now -> now.content() == Content.FILLED).orElse(true))
        .toList();
  }

  private Advice withoutOriginal(List<String> losses) {
    Advice advice =
        Advice.when(
                Premise.ORIGINAL_ITSELF,
                HostTask.SET_ADDRESS.on(host, original.address()),
                AdviceStep.run("install"))
            .or(Premise.COPY_UNNEEDED, rebuild("--lose", String.join(",", losses)));
    return state == OriginalState.UNREACHABLE
        ? Advice.when(
                Premise.ORIGINAL_DOWN, HostTask.SWITCH_ON.on(original.name()), AdviceStep.again())
            .or(advice)
        : advice;
  }

  private AdviceStep[] rebuild(String... options) {
    List<String> command = new ArrayList<>(List.of("rebuild", "--host", host));
    command.addAll(List.of(options));
    AdviceStep rebuild = new AdviceStep.RunCommand(List.copyOf(command));
    return isNew
        ? new AdviceStep[] {rebuild, AdviceStep.run("install")}
        : new AdviceStep[] {rebuild};
  }
}
