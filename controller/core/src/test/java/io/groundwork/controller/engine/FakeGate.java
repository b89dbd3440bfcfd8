package io.groundwork.controller.engine;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Returns the verdict that a test has set. */
public record FakeGate(
    String component,
    String name,
    @Nullable String host,
    boolean writes,
    ActionJournal journal,
    Supplier<Verdict> says)
    implements Gate {

  @Override
  public Duration timeout() {
    return Duration.ofMinutes(10);
  }

  @Override
  public Suspect suspect() {
    return new Suspect(host == null ? "a" : host, component + ".service", 1, "/data");
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    journal.add("gate " + name + (host == null ? "" : " of " + host));
    return says.get();
  }
}
