package io.groundwork.controller.component.kafka.adoption;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.FormerQuery;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.kafka.checklist.AdoptionChecklist;
import io.groundwork.controller.report.Format;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds out whether other programs than the brokers use the ZooKeeper ensemble. */
public record SharedEnsemble(
    FormerCluster cluster, Questions questions, AdoptionFindings findings) {
  private static final String CONSEQUENCE =
      "with the brokers' ensemble, Groundwork would restart, upgrade and in the end retire theirs";

  /**
   * @param isAccepted whether the data of others are only a warning
   */
  public void check(boolean isAccepted) {
    if (cluster.brokers().isEmpty() || cluster.zookeepers().isEmpty()) {
      return;
    }
    List<String> znodes = otherZnodes();
    List<String> clients = otherClients();
    String connected = clients.isEmpty() ? "" : "clients from " + Format.shortList(clients);
    String seen =
        "ZooKeeper has "
            + (znodes.isEmpty() ? "" : "znodes of others: " + Format.shortList(znodes))
            + (znodes.isEmpty() || clients.isEmpty() ? "" : "; and ")
            + connected;
    if (!znodes.isEmpty() && !isAccepted) {
      findings.refuse(
          null,
          "shared ensemble",
          seen + "; " + CONSEQUENCE,
          "Move the other programs to an ensemble of their own, and delete their znodes. Or take"
              + " it over for all of them: add --shared-zookeeper.");
    } else if (!znodes.isEmpty() || !clients.isEmpty()) {
      findings.warn(
          null,
          AdoptionChecklist.SHARED_ZOOKEEPER,
          seen,
          CONSEQUENCE,
          "Tell their owners before install, and before a migration to KRaft.");
    }
  }

  private List<String> otherZnodes() {
    FoundMember broker = cluster.brokers().get(0);
    String id = broker.clusterId();
    QueryResult<Answer.Text> others =
        id == null
            ? new QueryResult.NotYet<>("meta.properties of " + broker + " has no cluster.id")
            : questions.ask(
                broker.host(),
                new MigrationQuery.OtherZnodes(cluster.ensemble(), id, Questions.QUERY_MILLIS));
    if (others.isAnswered()) {
      return others.answer().text().isEmpty()
          ? List.of()
          : List.of(others.answer().text().split(",", -1));
    }
    findings.warn(
        null,
        AdoptionChecklist.SHARED_ZOOKEEPER,
        "it is unknown whether others keep data in ZooKeeper: " + others.why(),
        CONSEQUENCE,
        "Look at its top znodes yourself: zkCli.sh ls /");
    return List.of();
  }

  private List<String> otherClients() {
    Set<String> clients = new TreeSet<>();
    for (FoundMember member : cluster.zookeepers()) {
      FormerQuery.Clients query =
          new FormerQuery.Clients(cluster.clientAddress(member).port(), Questions.QUERY_MILLIS);
      questions
          .require(member.host(), query, "ZooKeeper's clients")
          .text()
          .lines()
          .forEach(clients::add);
    }
    clients.removeIf(address ->
        FormerHost.isLoopback(address) || cluster.hosts().stream().anyMatch(h -> h.isAt(address)));
    return List.copyOf(clients);
  }
}
