package io.groundwork.controller.component.jdk;

import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.regex.Pattern;

/** Refuses the options of Java 17 with which a newer Java does not start. */
public final class JvmOptionsCheck {
  /** Java 24 has removed the security manager. */
  private static final Pattern REMOVED_IN_24 =
      Pattern.compile("-Djava\\.security\\.manager(=(?!disallow$).*)?");

  /** The tuning flags among those that Java 17 prints with PrintFlagsFinal, and Java 25 refuses. */
  private static final Pattern REMOVED_BY_25 =
      Pattern.compile(
          "-XX:[+-]?(\\w*BiasedLocking\\w*|(Initial|Max|Min)RAMFraction|OldSize|MaxGCMinorPauseMillis"
              + "|G1ConcRefinement(\\w+Zone|ServiceIntervalMillis|ThresholdStep)|G1ConcRS\\w+"
              + "|G1RSet\\w*RegionEntries|G1UseAdaptiveConcRefinement|ScavengeBeforeFullGC"
              + "|RefDiscoveryPolicy|UseCounterDecay|UseRTM\\w+|UseHugeTLBFS|UseSHM"
              + "|UseContainerCpuShares|PreferContainerQuotaForCPUCount)(=.*)?");

  private JvmOptionsCheck() {}

  /** Checks the {@code jvm_options} of a component on a host. */
  public static void check(
      Findings findings,
      PlanContext planContext,
      Host host,
      String component,
      List<String> options) {
    HostJdk jdk = JavaVersionCheck.jdkOrNull(planContext, host);
    int java = jdk == null ? 0 : jdk.feature();
    boolean ignoresFlags = options.contains("-XX:+IgnoreUnrecognizedVMOptions");
    for (String option : options) {
      if ((java >= 24 && REMOVED_IN_24.matcher(option).matches())
          || (java >= 25 && !ignoresFlags && REMOVED_BY_25.matcher(option).matches())) {
        new HostCheck(findings, host.name(), ProgramChecklist.JAVA_VERSION)
            .error(
                "Java " + java + " no longer has the option " + option,
                component + ".service would not start",
                "Remove it from " + component + ".jvm_options.");
      }
    }
  }
}
