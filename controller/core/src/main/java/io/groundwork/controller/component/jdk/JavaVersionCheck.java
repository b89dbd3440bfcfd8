package io.groundwork.controller.component.jdk;

import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a release of Kafka or ZooKeeper supports the host's Java version.
 *
 * <p>Kafka 3: 8, 11 and 17 (kafka.apache.org/35 to /44, Operations, Java Version); 3.9 also 21.
 * From Java 23 on, Subject.getSubject fails, which Kafka calls until 3.9.0. Kafka 4: 17 and 21, and
 * 25 from 4.2 on; earlier releases support 25 only as best effort. ZooKeeper: 8 and later, except 9
 * and 10 (zookeeperAdmin, Required Software, 3.6 to 3.9); 3.5 was built for 8; 3.10 needs 17, and
 * supports 17, 21 and 25 (Administrator's Guide, Required Software).
 */
public final class JavaVersionCheck {
  private static final Set<Integer> LONG_TERM = Set.of(8, 11, 17);

  private JavaVersionCheck() {}

  /** One of the checks of this class, for the program on a host. */
  public interface OfProgram {
    void check(HostCheck check, HostJdk jdk, Host host);
  }

  /**
   * Reports its errors for the hosts of a role whose Java is a package, which names the release.
   */
  public static void validate(
      Inventory inventory, Problems problems, Predicate<Host> hasRole, OfProgram program) {
    new SettingProblems(inventory, problems, HostJdk.NAME)
        .check(host -> hasRole.test(host) ? violation(host, program) : null, "package");
  }

  private static @Nullable Violation violation(Host host, OfProgram program) {
    String name = HostJdk.packageName(host).orElse(null);
    if (name == null || !new JavaPackage(name).isValid()) {
      return null;
    }
    HostJdk jdk = HostJdk.ofPackage(name, HostJdk.NAME);
    return Findings.of(found ->
            program.check(
                new HostCheck(found, host.name(), ProgramChecklist.JAVA_VERSION), jdk, host))
        .all()
        .stream()
        .filter(each -> each.level() == Level.ERROR)
        .map(each ->
            new Violation(each.seen() + ": " + each.why(), "name a package of Java 17 or 21"))
        .findFirst()
        .orElse(null);
  }

  /** Returns the Java for a new cluster: 25 if this Kafka fully supports it, otherwise 17. */
  public static int recommendedJava(Version kafka) {
    return kafka.atLeast("4.2") ? 25 : 17;
  }

  /** Checks a Kafka release against the host's JDK. */
  public static void kafka(HostCheck check, PlanContext planContext, Host host, Version kafka) {
    HostJdk jdk = jdkOrNull(planContext, host);
    if (jdk != null) {
      kafka(check, jdk, kafka);
    }
  }

  /** Does the same for a JDK. */
  public static void kafka(HostCheck check, HostJdk jdk, Version kafka) {
    int java = jdk.feature();
    String seen = "Kafka " + kafka + " on Java " + jdk.version();
    if (kafka.number(0) >= 4) {
      kafka4(check, seen, jdk, recommendedJava(kafka));
      return;
    }
    boolean adapted = kafka.atLeast("3.9.1");
    if (java < 8 || (java >= 23 && !adapted)) {
      check.error(
          seen,
          java < 8
              ? "Kafka needs Java 8 or later"
              : "logins fail in Subject.getSubject before Kafka 3.9.1",
          useJava17(jdk));
    } else if (java == 17 && !kafka.atLeast("3.1")) {
      check.pass(seen + ", which is newer than this release");
    } else if (LONG_TERM.contains(java) || (java == 21 && kafka.atLeast("3.9"))) {
      check.pass(seen);
    } else {
      check.warning(
          seen, "this release is not known to be tested with this Java version", "Use JDK 17.");
    }
  }

  /** Checks that the host's JDK was not reduced to fewer modules than a program needs. */
  public static void module(
      HostCheck check, PlanContext planContext, Host host, String module, String why) {
    HostJdk jdk = jdkOrNull(planContext, host);
    ArchiveFile archive = jdk == null ? null : jdk.archive();
    String modules = archive == null ? null : archive.release().get("MODULES");
    if (archive != null && modules != null && !List.of(modules.split(" ", -1)).contains(module)) {
      check.error(
          archive.name() + " has no module " + module, why, "Set jdk.archive to a complete JDK.");
    }
  }

  private static void kafka4(HostCheck check, String seen, HostJdk jdk, int recommended) {
    int java = jdk.feature();
    if (java < 17) {
      check.error(seen, "Kafka 4 needs Java 17 or later", useJava17(jdk));
    } else if (java == 17 || java == 21 || java == recommended) {
      check.pass(seen);
    } else {
      check.warning(
          seen,
          "this release is not known to be tested with this Java version",
          "Use JDK " + recommended + ".");
    }
  }

  /** Checks a ZooKeeper release against the host's JDK. */
  public static void zookeeper(
      HostCheck check, PlanContext planContext, Host host, Version zookeeper) {
    HostJdk jdk = jdkOrNull(planContext, host);
    if (jdk != null) {
      zookeeper(check, jdk, zookeeper);
    }
  }

  /** Does the same for a JDK. */
  public static void zookeeper(HostCheck check, HostJdk jdk, Version zookeeper) {
    int java = jdk.feature();
    String seen = "ZooKeeper " + zookeeper + " on Java " + jdk.version();
    if (java < 8 || java == 9 || java == 10) {
      check.error(seen, "ZooKeeper needs Java 8, or 11 or later", useJava17(jdk));
    } else if (java < 17 && zookeeper.atLeast("3.10")) {
      check.error(seen, "ZooKeeper 3.10 needs Java 17 or later", useJava17(jdk));
    } else if (isTested(zookeeper, java)) {
      check.pass(seen);
    } else {
      String safe = zookeeper.atLeast("3.6") ? "Use JDK 17." : "Use JDK 8.";
      check.warning(seen, "this release is not known to be tested with this Java version", safe);
    }
  }

  private static String useJava17(HostJdk jdk) {
    return "Set "
        + jdk.setting()
        + " to a JDK 17"
        + (jdk.archive() == null ? ", or 21 on EL10." : " tarball.");
  }

  private static boolean isTested(Version zookeeper, int java) {
    if (zookeeper.atLeast("3.10")) {
      return java == 17 || java == 21 || java == 25;
    }
    return zookeeper.atLeast("3.6") ? LONG_TERM.contains(java) : java == 8;
  }

  /** Returns the JDK of a host; null if its tarball contains none. */
  public static @Nullable HostJdk jdkOrNull(PlanContext planContext, Host host) {
    try {
      return HostJdk.of(planContext, host);
    } catch (IllegalArgumentException e) {
      return null; // The tarball does not contain a JDK, which JdkPreflight reports.
    }
  }
}
