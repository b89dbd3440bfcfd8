package io.groundwork.controller.component.kafka.controller;

import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.query.Answer;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.baseline.DataDisks;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.process.FeatureDowngrade;
import io.groundwork.controller.component.kafka.process.StorageFormat;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Restarts controllers in the order of their ids, the active one last, so that it moves only once.
 */
record ControllerRollingRestart(Controllers controllers, PlanContext planContext)
    implements RollingRestartPolicy {

  @Override
  public List<String> restartOrder(List<String> hosts, NodeQueries nodeQueries) {
    int active = activeController(nodeQueries);
    return hosts.stream()
        .sorted(
            Comparator.<String, Boolean>comparing(h -> controllers.controllerOn(h).id() == active)
                .thenComparingInt(h -> controllers.controllerOn(h).id()))
        .toList();
  }

  /** Returns the id of the active controller; -1 if there is none or it is unknown. */
  int activeController(NodeQueries nodeQueries) {
    return controllers.quorum(nodeQueries).mapOrElse(Answer.Quorum::leader, -1);
  }

  @Override
  public List<Gate> stopGates(String host) {
    Controller controller = controllers.controllerOn(host);
    boolean keepsData =
        StorageFormat.isFormatted(planContext, controller)
            && !new ControllerDataMove(controller).isPending();
    return List.of(new ControllersCanStop(controllers, Set.of(host), keepsData));
  }

  @Override
  public List<Finding> availabilityRisks(List<String> hosts, NodeQueries nodeQueries) {
    List<Finding> risks = new ArrayList<>(FeatureDowngrade.find(planContext, nodeQueries));
    standstill(controllers).ifPresent(risks::add);
    return risks;
  }

  /** Warns of controllers that are no majority without one of them. */
  static Optional<Finding> standstill(Controllers controllers) {
    return controllers.all().size() > 2
        ? Optional.empty()
        : Optional.of(
            Finding.warning(
                null,
                KafkaChecklist.KAFKA_CONTROLLER_RESTART,
                controllers.all().size() == 1 ? "a single controller" : "only two controllers",
                "while one restarts, no partition can get another leader, and topics cannot change;"
                    + " brokers keep serving",
                "Use three controllers if that matters."));
  }

  /**
   * Finds controllers whose data is missing. Some can join again with an empty directory. But if a
   * majority has lost its data, no controller can become active any more, and the metadata must be
   * restored first.
   */
  @Override
  public List<Finding> membersWithoutData(
      List<String> starting, List<String> restarting, NodeQueries nodeQueries) {
    if (controllers.isStatic()) {
      return staticVotersWithoutData(starting, restarting, nodeQueries);
    }
    StorageFormat format = StorageFormat.of(planContext, controllers);
    List<Controller> empty =
        controllers.separate().stream()
            .filter(controller -> isEmpty(controller, format))
            .filter(controller -> !controller.process().isListening() && !awaitsDisk(controller))
            .toList();
    if (lacksMajority(empty, format) && !isActiveWithout(empty, nodeQueries)) {
      return List.of(metadataLost(empty));
    }
    List<Finding> findings = new ArrayList<>();
    empty.stream()
        .filter(controller -> starting.contains(controller.name()) && hasRun(controller))
        .forEach(controller -> findings.add(dataLost(controller)));
    if (Quorum.of(controllers.all()).spare() == 0) {
      restarting.stream()
          .map(controllers::controllerOn)
          .filter(controller -> isEmpty(controller, format))
          .forEach(controller -> findings.add(dataElsewhere(controller)));
    }
    for (Controller controller : controllers.separate()) {
      ControllerDataMove move = new ControllerDataMove(controller);
      boolean isThere = !isEmpty(controller, format) && !awaitsDisk(controller);
      // A disk that the run mounts explains missing data, but not data in the former directory.
      if (starting.contains(controller.name()) && (isThere || awaitsDisk(controller))) {
        move.beforeStart(nodeQueries)
            .or(() -> isThere ? move.lostLog(nodeQueries) : Optional.empty())
            .ifPresent(findings::add);
      } else if (restarting.contains(controller.name()) && isThere) {
        move.beforeRestart(controllers.all().size()).ifPresent(findings::add);
      }
    }
    if (findings.isEmpty()) {
      ControllerDataMove.amongRestarts(restarting.stream().map(controllers::controllerOn).toList())
          .ifPresent(findings::add);
    }
    return findings;
  }

  /** A static voter must have the metadata, and its newest copy of them. */
  private List<Finding> staticVotersWithoutData(
      List<String> starting, List<String> restarting, NodeQueries nodeQueries) {
    List<Controller> empty =
        controllers.separate().stream()
            .filter(each -> !StorageFormat.isFormatted(planContext, each))
            .filter(each -> !each.process().isListening() && !awaitsDisk(each))
            .toList();
    if (empty.size() > Quorum.of(controllers.all()).spare()) {
      return List.of(metadataLost(empty));
    }
    return Stream.concat(starting.stream(), restarting.stream())
        .map(controllers::controllerOn)
        .filter(each -> !awaitsDisk(each))
        .flatMap(each ->
            new FixedVoters(each.host())
                    .emptyStart(each.process().facts())
                    .or(() ->
                        starting.contains(each.name())
                            ? new ControllerDataMove(each).beforeStart(nodeQueries)
                            : new ControllerDataMove(each).whileRunning())
                    .stream())
        .toList();
  }

  /** Checks whether the data directory has no data, although the cluster has stored some. */
  private boolean isEmpty(Controller controller, StorageFormat format) {
    return !StorageFormat.isFormatted(planContext, controller)
        && !format.isFirst(planContext, controller);
  }

  /** Checks whether the run mounts a disk that may contain the missing data. */
  private boolean awaitsDisk(Controller controller) {
    return DataDisks.isNotMountedYet(
        controller.host(), planContext.facts(controller.host()), controller.settings().dataDir());
  }

  private boolean hasRun(Controller controller) {
    return new InstalledMachine(planContext.facts(controller.host())).hasStarted(Controllers.UNIT);
  }

  /**
   * Checks whether the controllers with data are no majority of the voters, as far as these are
   * known. Controllers that were added to the inventory are not voters yet.
   */
  private boolean lacksMajority(List<Controller> empty, StorageFormat format) {
    int lost = (int) empty.stream().filter(c -> hasRun(c) || format.hasFirst(c)).count();
    int present = controllers.all().size() - empty.size();
    return !empty.isEmpty() && !new Quorum(present + lost).isMajority(present);
  }

  /**
   * Checks whether a majority of the voters is left without these controllers, because the cluster
   * has others that the inventory lacks. That a controller is active proves nothing: one that has
   * just lost its majority still answers for some seconds.
   */
  private boolean isActiveWithout(List<Controller> empty, NodeQueries nodeQueries) {
    if (controllers.reachable().stream().noneMatch(c -> c.process().isListening())) {
      return false;
    }
    Answer.Quorum quorum = controllers.quorum(nodeQueries).optional().orElse(null);
    if (quorum == null) {
      return false;
    }
    List<Integer> gone = empty.stream().map(Controller::id).toList();
    return quorum.leader() >= 0
        && Quorum.hasMajority(quorum.voters(), voter -> !gone.contains(voter.id()));
  }

  private Finding metadataLost(List<Controller> empty) {
    String names = empty.stream().map(Controller::name).collect(Collectors.joining(", "));
    boolean isAllLost = StorageFormat.clusterIds(planContext).isEmpty();
    Advice back =
        empty.stream()
            .map(each -> RollingRestartPolicy.dataBack(each.name(), each.settings().dataDir()))
            .reduce(Advice::or)
            .orElseThrow();
    Finding finding =
        RollingRestartPolicy.missingData(
            empty.get(0).name(),
            "no data on "
                + empty.size()
                + " of "
                + controllers.all().size()
                + " controllers ("
                + names
                + "), and no controller is active",
            "the others are no majority; formatting the empty ones as new controllers would start the"
                + " cluster without its topics",
            "If their disks are not mounted, mount them. If the cluster has other controllers, add them"
                + " to the inventory. If the data is lost, "
                + (isAllLost
                    ? "start with an empty cluster: groundwork reset --delete-data "
                        + planContext.inventory().cluster()
                        + ", then groundwork install."
                    : "run groundwork recover."));
    return finding.withAdvice(
        isAllLost ? back : back.or(Premise.DATA_LOST, AdviceStep.run("recover")));
  }

  private static Finding dataLost(Controller controller) {
    String directory = controller.settings().dataDir();
    return RollingRestartPolicy.missingData(
        controller.name(),
        "controller "
            + controller.id()
            + " has run here, but there is none of its data in "
            + directory,
        "if its disk is not mounted, the metadata would be copied to the file system below the"
            + " mount point; or kafka-controller.data_dir is wrong",
        RollingRestartPolicy.dataBack(controller.name(), directory)
            .or(Premise.DATA_LOST, AdviceStep.run("rebuild", "--host", controller.name())));
  }

  /** Describes a running controller that would restart with an empty directory. */
  private static Finding dataElsewhere(Controller controller) {
    return RollingRestartPolicy.missingData(
        controller.name(),
        "controller "
            + controller.id()
            + " runs, but there is none of its data in "
            + controller.settings().dataDir(),
        "it would restart without the cluster's metadata, and the other controllers are no majority"
            + " from which it could copy them",
        "Restore the former kafka-controller.data_dir. To move the data, run groundwork stop, move"
            + " the directory by hand, then run groundwork install.");
  }
}
