package io.groundwork.controller.component;

import io.groundwork.agent.condition.Condition;
import io.groundwork.inventory.Host;
import java.util.function.Function;

/** A component whose directories other machines or pods use. */
public interface StorageProvider {
  /**
   * Reports who loses access to storage in an outage. An error stops the run, and {@link
   * Findings#addLoss} adds a sentence to its question. It is asked whatever the inventory lists.
   *
   * @param conditions queries a host, which takes some seconds
   */
  void checkDependants(
      PlanContext planContext,
      Outage outage,
      NodeQueries nodeQueries,
      Function<Host, Condition> conditions,
      Findings findings);
}
