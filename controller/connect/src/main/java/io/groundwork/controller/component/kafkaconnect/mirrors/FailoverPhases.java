package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.GroupPosition;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorRecord.Failover;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafkaconnect.cluster.ConnectStep;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.report.Format;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The phases of a fail-over in the receiving cluster. Each can be repeated. */
public record FailoverPhases(Mirror mirror, MirrorRecord stored) {
  /** Longer than the 5 s after which Kafka's consumers commit by default. */
  public static final Duration WATCHED = Duration.ofSeconds(6);

  private static final int POSITIONS_AT_ONCE = 1000;

  /** Reads once whether a gate is open. */
  private interface Question {
    Verdict ask(NodeQueries nodeQueries) throws IOException;
  }

  /** Waits longer than a killed consumer stays a member, and than a transaction stays open. */
  private record FailoverGate(String name, boolean extendsOnProgress, Question question)
      implements Gate {
    @Override
    public String component() {
      return Worker.NAME;
    }

    @Override
    public Duration timeout() {
      return Duration.ofSeconds(90);
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      try {
        return question.ask(nodeQueries);
      } catch (IOException e) {
        return new Verdict.NotYet(String.valueOf(e.getMessage()));
      }
    }
  }

  /** Waits until no client uses the selected topics and groups. */
  public Phase standstill() {
    return gate(
        "Clients",
        new FailoverGate(
            "clients have stopped",
            true,
            nodeQueries ->
                verdict(
                    obstacles(mirror.clients(WATCHED, nodeQueries)),
                    "the topics stand still, and the groups are empty")));
  }

  /** Names the clients that a fail-over waits for. */
  public static List<String> obstacles(MirrorAnswer.Clients clients) {
    return Stream.of(
            named("stop the producers of ", clients.writtenTopics()),
            named("stop the consumers of the groups ", clients.activeGroups()),
            consumersHere(clients.targetGroups()))
        .flatMap(List::stream)
        .toList();
  }

  private static List<String> consumersHere(NameSample groups) {
    return named("in the receiving cluster, stop the consumers of the groups ", groups);
  }

  private static List<String> named(String what, NameSample names) {
    return names.isEmpty() ? List.of() : List.of(what + names);
  }

  private static Verdict verdict(List<String> obstacles, String proof) {
    return obstacles.isEmpty()
        ? new Verdict.Pass(proof)
        : new Verdict.NotYet(String.join("; ", obstacles));
  }

  /**
   * Waits until the mirror receives nothing, and the groups have no members in the receiving
   * cluster.
   */
  public Phase silence() {
    return gate("Clients", new FailoverGate("mirror and groups are idle", true, this::isSilent));
  }

  /** The source may live on in brokers that the inventory does not list. */
  private Verdict isSilent(NodeQueries nodeQueries) throws IOException {
    MirrorAnswer.Copies copies = mirror.copies(WATCHED, nodeQueries);
    return copies.isReceiving()
        ? new Verdict.NotYet(
            "the mirror still receives from the source, through other brokers than those in 'from'")
        : verdict(
            consumersHere(copies.activeGroups()), "nothing arrives, and no group has members here");
  }

  /** Waits until every topic has arrived with its last message. */
  public Phase catchUp() {
    return gate("Copy", new FailoverGate("last message copied", true, this::isCaughtUp));
  }

  /** Only the stored positions count, because the translation ends at them. */
  private Verdict isCaughtUp(NodeQueries nodeQueries) throws IOException {
    MirrorAnswer.Backlog backlog = mirror.backlog(nodeQueries);
    if (backlog.messages() > 0) {
      return new Verdict.NotYet(
          Mirror.messages(backlog.messages()) + " left in " + backlog.topics());
    }
    var flaws = mirror.compare(stored, nodeQueries).orThrow().flaws();
    if (flaws.containsKey(MirrorAnswer.Flaw.TOPIC_HIDDEN)) {
      return new Verdict.Never(
          "the mirror's user may no longer see "
              + flaws.get(MirrorAnswer.Flaw.TOPIC_HIDDEN)
              + " in the source; restore its ACLs, or add these to exclude, and run install");
    }
    for (MirrorAnswer.Flaw flaw :
        List.of(MirrorAnswer.Flaw.TOPIC_RECREATED, MirrorAnswer.Flaw.COPY_DELETED)) {
      if (flaws.containsKey(flaw)) {
        return new Verdict.Never(
            "created again meanwhile: "
                + flaws.get(flaw)
                + "; add these to exclude, and run install");
      }
    }
    return verdict(
        named(
            "not arrived: ", flaws.getOrDefault(MirrorAnswer.Flaw.TOPIC_MISSING, NameSample.NONE)),
        "nothing is left");
  }

  /** Records the fail-over, which cannot be taken back afterwards. */
  public Phase begin(Failover begun) {
    return steps("Record", List.of(store("fail-over begun", begun)));
  }

  /** Stops the mirror for good. */
  public Phase stop() {
    return steps("Stop", ConnectorRetirement.of(mirror.workers(), mirror.selection()));
  }

  /** Sets the groups, and reads their positions back. */
  public List<Phase> setGroups(List<GroupPosition> positions) {
    ClusterLogin target = mirror.route().target();
    List<List<GroupPosition>> pages = new ArrayList<>();
    for (int from = 0; from < positions.size(); from += POSITIONS_AT_ONCE) {
      pages.add(
          List.copyOf(
              positions.subList(from, Math.min(positions.size(), from + POSITIONS_AT_ONCE))));
    }
    Question readBack =
        nodeQueries -> {
          for (List<GroupPosition> page : pages) {
            var _ =
                nodeQueries
                    .ask(
                        mirror.host(),
                        new MirrorQuery.CheckPositions(target, page, Mirror.QUERY_MILLIS))
                    .orThrow();
          }
          return new Verdict.Pass(Format.count(positions.size(), "offset") + " as set");
        };
    return List.of(
        steps(
            "Groups",
            pages.stream()
                .<Step>map(page ->
                    new ConnectStep(
                        "groups set",
                        mirror.host(),
                        new MirrorQuery.SetPositions(target, page, Mirror.QUERY_MILLIS)))
                .toList()),
        gate("Read back", new FailoverGate("groups read back", false, readBack)));
  }

  /** Records the end of the fail-over, with its outcome. */
  public Phase complete(Failover completed) {
    return steps("Record", List.of(store("fail-over complete", completed)));
  }

  /**
   * Returns the name of the block in the source. It is the same in every run of this mirror's
   * fail-over.
   */
  public String blockName() {
    String created =
        DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT)
            .withZone(ZoneOffset.UTC)
            .format(Instant.ofEpochMilli(stored.createdMillis()));
    return mirror.listed().inventory().cluster() + "." + mirror.name() + "." + created;
  }

  private Step store(String text, Failover failover) {
    return ConnectStep.store(
        text, mirror.workers().brokers(), mirror.name(), stored.with(failover));
  }

  private static Phase gate(String title, Gate gate) {
    return new Phase(Worker.NAME, title, Map.of()).withGates(List.of(gate));
  }

  private static Phase steps(String title, List<Step> steps) {
    return new Phase(Worker.NAME, title, Map.of()).withSteps(steps);
  }
}
