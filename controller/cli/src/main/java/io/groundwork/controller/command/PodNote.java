package io.groundwork.controller.command;

import io.groundwork.controller.component.kubernetes.KubernetesWorkload;
import io.groundwork.controller.engine.RunContext;

/** Says that the commands for services do not change pods, because users would expect it. */
final class PodNote {
  private static final String TEXT =
      "this command does not change pods: to restart one after another, use kubectl, for example"
          + " 'kubectl rollout restart statefulset -n kafka kafka'";

  private PodNote() {}

  /** Adds the note if pods are selected. */
  static void add(RunContext context) {
    boolean hasPods =
        context.runInputs().components().values().stream()
            .filter(KubernetesWorkload.class::isInstance)
            .map(component -> component.schema().name())
            .filter(context.scope().selectedComponents()::contains)
            .anyMatch(name -> !context.runInputs().inventory().with(name).isEmpty());
    if (hasPods) {
      context.note(null, "kubernetes", TEXT);
    }
  }
}
