package io.groundwork.controller.command;

import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.component.DiskRelief;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.apply.StageControl;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/** What install does about full disks before it plans the rest; plan shows the same. */
record SpaceRelief(RunContext context, PlanContext hosts, List<Stage> stages) {
  /** Finds the work, and reports it. Changes nothing. */
  static SpaceRelief announce(RunContext context, PlanContext hosts) {
    List<Stage> stages = new ArrayList<>();
    for (DiskRelief disks : context.components(DiskRelief.class)) {
      disks.relief(new StageControl(context), hosts).ifPresent(stages::add);
    }
    stages.forEach(stage -> context.note(null, "", "first, " + stage.text()));
    return new SpaceRelief(context, hosts, stages);
  }

  /**
   * Reports the work as drift, and returns whether there is any. The rest cannot be planned then.
   */
  boolean reportDrift() {
    for (Stage stage : stages) {
      var _ = review();
      for (String host : new TreeSet<>(stage.hosts())) {
        context.report(
            new Event.ResourceDone(
                host,
                "",
                "Free space",
                "data disks",
                Outcome.WOULD_CHANGE,
                List.of(new Difference("space", "full", "freed")),
                0,
                null));
      }
    }
    return !stages.isEmpty();
  }

  /** Asks, frees the disks, and returns the hosts as they are afterwards. */
  PlanContext apply(UserConsent consent) {
    for (Stage stage : stages) {
      review().confirm(consent, List.of(Objects.requireNonNull(stage.consequence())));
      Objects.requireNonNull(stage.steps()).run();
    }
    return stages.isEmpty() ? hosts : new ClusterReader(context).refresh(hosts);
  }

  /** Like the removal of a topic, it deletes messages, and writes none of the inventory's files. */
  private ReviewedChange<?> review() {
    return new ChangeReview(context, ChangingCommand.REMOVE_TOPIC)
        .require(hosts, all -> new IntendedChange.InCluster(all, true));
  }
}
