package io.groundwork.controller.component;

import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * A check of the review that is repeated as a gate before the change, because the review cannot ask
 * a cluster that is stopped. An error closes the gate for good; warnings become its proof.
 */
public interface DeferredCheck extends Gate {
  /**
   * Asks the cluster.
   *
   * @throws IOException if it does not answer
   */
  List<Finding> findings(NodeQueries nodeQueries) throws IOException;

  /**
   * Checks whether it judges edits of its component's {@link InstalledValues}. The hosts then keep
   * the recorded values until the run has succeeded.
   */
  default boolean judgesInstalledValues() {
    return false;
  }

  @Override
  default boolean isPrecondition() {
    return true;
  }

  @Override
  default Verdict check(NodeQueries nodeQueries) {
    List<Finding> found;
    try {
      found = findings(nodeQueries);
    } catch (IOException e) {
      return new Verdict.NotYet(String.valueOf(e.getMessage()));
    }
    List<String> errors =
        found.stream()
            .filter(each -> each.level() == Level.ERROR)
            .map(each -> each.issue().text())
            .toList();
    if (!errors.isEmpty()) {
      return new Verdict.Never(String.join(" ", errors));
    }
    return new Verdict.Pass(
        found.isEmpty()
            ? "no conflict"
            : String.join("; ", found.stream().map(Finding::seen).toList()));
  }

  /** Returns a phase that consists of this gate. */
  default Phase phase() {
    return new Phase(component(), "Review", Map.of()).withGates(List.of(this));
  }
}
