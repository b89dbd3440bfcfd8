package io.groundwork.controller.component;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.report.Event.Finding;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;

/** Several kinds of live stages of one component. Within a timing, they run in this order. */
public record CombinedStages(List<LiveStages> parts) implements LiveStages {
  @Override
  public PlanContext target(PlanContext present) {
    PlanContext target = present;
    for (LiveStages each : parts) {
      target = each.target(target);
    }
    return target;
  }

  @Override
  public List<Stage> expect(
      PlanContext planContext, Collection<Resource> drifted, long bytesPerSecond) {
    return parts.stream()
        .flatMap(each -> each.expect(planContext, drifted, bytesPerSecond).stream())
        .toList();
  }

  @Override
  public List<Finding> review() {
    return parts.stream().flatMap(each -> each.review().stream()).toList();
  }

  @Override
  public void reportUnfinished() {
    parts.forEach(LiveStages::reportUnfinished);
  }

  @Override
  public boolean restoresData(Finding memberWithoutData) {
    return parts.stream().anyMatch(each -> each.restoresData(memberWithoutData));
  }

  @Override
  public NodeQueries afterPreparations(NodeQueries now) {
    NodeQueries later = now;
    for (LiveStages each : parts) {
      later = each.afterPreparations(later);
    }
    return later;
  }

  @Override
  public OptionalInt pauseBefore(List<Phase> phases) {
    return parts.stream().flatMapToInt(each -> each.pauseBefore(phases).stream()).min();
  }

  @Override
  public List<Stage> due(Timing timing, PlanContext present) {
    return parts.stream().flatMap(each -> each.due(timing, present).stream()).toList();
  }
}
