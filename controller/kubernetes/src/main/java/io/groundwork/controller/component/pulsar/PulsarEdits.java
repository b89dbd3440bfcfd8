package io.groundwork.controller.component.pulsar;

import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NAMESPACE;
import static io.groundwork.agent.query.objects.ObjectRow.REPLICAS;

import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.kubernetes.ClusterObjects;
import io.groundwork.controller.component.kubernetes.Quantity;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Refuses edits of the inventory that the installed Pulsar cannot follow without losing data. */
record PulsarEdits(PulsarValues values) {
  private static final String CLUSTER = ".metadata.labels.cluster";
  private static final String SIZES =
      ".spec.volumeClaimTemplates[*].spec.resources.requests.storage";
  private static final List<String> COLUMNS = List.of(NAMESPACE, NAME, REPLICAS, CLUSTER, SIZES);

  void check(ClusterObjects objects, Findings findings) {
    PulsarSettings settings = values.settings();
    for (ObjectRow row : objects.rows("statefulsets", COLUMNS)) {
      if (!row.namespace().equals(settings.namespace())) {
        continue;
      }
      if (row.name().equals(PulsarValues.RELEASE + "-zookeeper")) {
        members(row.number(REPLICAS), findings);
        clusterName(row.text(CLUSTER), findings);
        sizes("zookeeper_size", row.text(SIZES), List.of(settings.zookeeperSize()), findings);
      } else if (row.name().equals(PulsarValues.RELEASE + "-bookie")) {
        bookies(row.number(REPLICAS), findings);
        List<Quantity> wanted = List.of(settings.journalSize(), settings.ledgersSize());
        sizes("journal_size and ledgers_size", row.text(SIZES), wanted, findings);
      }
    }
  }

  /** No pods at all means that they were stopped, not that the ensemble has another size. */
  private void members(int present, Findings findings) {
    int wanted = values.pods("zookeeper");
    if (present != 0 && present != wanted) {
      findings.add(
          ClusterObjects.refusal(
              "Pulsar's ZooKeeper has " + present + " members, the inventory has " + wanted,
              "the chart changes all members at once, and those without the metadata can outvote"
                  + " the others",
              "Keep the number with pulsar.values: {zookeeper: {replicaCount: " + present + "}}."));
    }
  }

  private void bookies(int present, Findings findings) {
    int wanted = values.pods("bookkeeper");
    if (present > wanted) {
      findings.add(
          ClusterObjects.refusal(
              "Pulsar has " + present + " bookies, the inventory has " + wanted,
              "the others may have the only copies of messages",
              ("Restore the number. To lower it, end the last bookie with kubectl scale"
                      + " statefulset, and run bin/bookkeeper shell decommissionbookie for it in"
                      + " the pod %s-toolset-0, one bookie after the other.")
                  .formatted(PulsarValues.RELEASE)));
    }
  }

  private void clusterName(String present, Findings findings) {
    JsonNode name = values.merged().path("clusterName");
    String wanted = name.isContainer() ? "" : name.asString(PulsarValues.RELEASE);
    if (!present.equals(wanted)) {
      findings.add(
          ClusterObjects.refusal(
              "Pulsar's cluster is called " + present + ", the inventory has " + wanted,
              "the metadata assign each namespace to a cluster by its name",
              "Set pulsar.values: {clusterName: " + present + "}."));
    }
  }

  private static void sizes(
      String settings, String present, List<Quantity> wanted, Findings findings) {
    if (!present.matches("\\d+[MGT]i( \\d+[MGT]i)*")) {
      return;
    }
    List<Long> bytes =
        Stream.of(present.split(" ", -1)).map(size -> Quantity.parse(size).bytes()).toList();
    if (!bytes.equals(wanted.stream().map(Quantity::bytes).toList())) {
      findings.add(
          ClusterObjects.refusal(
              "Pulsar's pods have claimed "
                  + present.replace(" ", " and ")
                  + ", the inventory has other sizes",
              "Kubernetes cannot change the claims of existing pods",
              "Restore " + settings + ". A volume can use all of its disk, whatever its size is."));
    }
  }
}
