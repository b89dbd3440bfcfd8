package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.nfs.NfsChecklist;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ChangeableHosts.Absence;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange.OfServices;
import io.groundwork.controller.report.Event.Finding;
import org.junit.jupiter.api.Test;

class RepeatedReviewTest {
  @Test
  void aWarningIsReportedOnceIfACommandPassesTheReviewTwice() {
    ReviewScenario hosts = new ReviewScenario();
    Finding warning = Finding.warning("a", NfsChecklist.MOUNT_ACCESS, "what", "why", "Next.");
    hosts.keeper.findings.add(warning);

    hosts.run.run(context -> {
      ChangeReview review = new ChangeReview(context, ChangingCommand.REBUILD);
      PlanContext read =
          new ClusterReader(context).forChange(Access.REPAIR, Absence.REPAIR).hosts();
      for (int pass = 0; pass < 2; pass++) {
        review.show(read, all -> OfServices.of(context, all, (host, service) -> service));
      }
    });

    assertThat(hosts.run.events(Finding.class)).containsOnlyOnce(warning);
  }
}
