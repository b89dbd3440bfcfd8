package io.groundwork.controller.component;

import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.StatusLine;
import io.groundwork.inventory.Host;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The checks of a component that ask its installed or running services. Unlike gates they do not
 * wait, because they find what only an operator can put right.
 *
 * <p>A finding that {@code install} fixes ({@link Finding#fixedByInstall}) is expected while a
 * change is pending or a service starts. Once the hosts match the inventory and all gates pass, the
 * engine turns such a warning into an error.
 */
public interface LiveChecks {
  /** No checks. */
  LiveChecks NONE = new LiveChecks() {};

  /** The name of the check that a service answers. */
  String NO_ANSWER = "no-answer";

  /** Checks whether a finding is one of {@link #noAnswer}, and not that of a denied question. */
  static boolean isSilence(Finding finding) {
    return finding.check().equals(NO_ANSWER) && finding.fixedByInstall();
  }

  /** Returns checks that consist of {@link #checkEdits} alone. */
  static LiveChecks ofEdits(BiConsumer<NodeQueries, Findings> check) {
    return new LiveChecks() {
      @Override
      public void checkEdits(NodeQueries nodeQueries, Findings findings) {
        check.accept(nodeQueries, findings);
      }
    };
  }

  /**
   * Checks that the running cluster can follow the inventory, before anything is planned. A cluster
   * that does not answer is no error here: install may repair it.
   */
  default void checkEdits(NodeQueries nodeQueries, Findings findings) {}

  /**
   * Checks that the running cluster has no members that the inventory lacks, and that all are ready
   * for a migration that it asks for. Commands that remove or replace a member skip this.
   */
  default void checkMembers(NodeQueries nodeQueries, Findings findings) {}

  /**
   * Reports what the changes of a plan would cost, before anything is changed. An error stops the
   * run.
   *
   * @param drifted the resources of the component that the plan changes; at least one
   */
  default void checkChanges(
      Map<Resource, Drift> drifted, NodeQueries nodeQueries, Findings findings) {}

  /**
   * Refuses changes that would break the services of other components, also of those that the
   * inventory or the run leaves out. Runs together with {@link #checkChanges}.
   *
   * @param isInRun whether the run applies a component, given first, on a host
   */
  default void checkDependants(
      Map<Resource, Drift> drifted,
      BiPredicate<String, String> isInRun,
      NodeQueries nodeQueries,
      Findings findings) {}

  /**
   * Checks that the service on a host would start, before anything is changed.
   *
   * @param deleted the files that the run will delete there
   */
  default void checkStart(
      Host host, Collection<String> deleted, NodeQueries nodeQueries, Findings findings) {}

  /**
   * Returns phases that stop services or delete files which the inventory no longer has, if nothing
   * uses them. They follow all other phases of an install. A phase is dropped if --limit leaves out
   * one of its hosts.
   */
  default List<Phase> stopUnusedServices(NodeQueries nodeQueries, Findings findings) {
    return List.of();
  }

  /** Compares the values that the services use with the inventory. */
  default void checkValues(NodeQueries nodeQueries, Findings findings) {}

  /** Checks that the services still use all their data directories. */
  default void checkDirectories(NodeQueries nodeQueries, Findings findings) {}

  /** Checks that the work which the services were given has not failed. Plan does not ask. */
  default void checkWork(NodeQueries nodeQueries, Findings findings) {}

  /**
   * Checks the part of that work which a restart of any member of the cluster can end for good. The
   * facts may be those from before the change.
   */
  default void checkTasks(NodeQueries nodeQueries, Findings findings) {}

  /**
   * Checks what a change must not wait for: that a cluster could take the place of another, or that
   * the exports are in force. Only status and verify ask. Both also show what passes.
   */
  default void checkReadiness(NodeQueries nodeQueries, Findings findings) {}

  /** Checks what only the host itself shows. Only status and verify ask, all hosts at once. */
  default List<Finding> checkOnHost(Host host, NodeQueries nodeQueries) {
    return List.of();
  }

  /** Returns the errors of {@link #checkOnHost} of which a change warns at its end, as warnings. */
  default List<Finding> warningsOnHost(Host host, NodeQueries nodeQueries) {
    return List.of();
  }

  /** Returns further lines for status, about how the running services are used. */
  default List<StatusLine> describeUse(NodeQueries nodeQueries) {
    return List.of();
  }

  /** Returns the host whose member leads the cluster; null if none does, or none says so. */
  default @Nullable String leader(NodeQueries nodeQueries) {
    return null;
  }

  /** Returns how many partitions the member on each host leads; empty if that is unknown. */
  default Map<String, Integer> ledPartitions(NodeQueries nodeQueries) {
    return Map.of();
  }

  /**
   * Returns the finding that a service could not be asked.
   *
   * @param host null if no service of the cluster could
   * @param what the subject of the question
   */
  static Finding noAnswer(@Nullable String host, String what, String why) {
    return new Finding(
        host,
        NO_ANSWER,
        Level.WARNING,
        what + " could not be read",
        why,
        why.contains("CertificateExpiredException")
            ? "Renew the certificate: docs/runbooks/runbook-certificate.md shows how."
            : "Check whether the service is overloaded, then run 'groundwork verify'.",
        true);
  }
}
