package io.groundwork.controller.component.pulsar;

import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.kubernetes.ClusterObjects;
import io.groundwork.controller.component.kubernetes.Quantity;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Refuses edits of the inventory that the installed Pulsar cannot follow without losing data. */
record PulsarEdits(PulsarValues values) {
  private static final List<String> COLUMNS =
      List.of(
          ".metadata.namespace",
          ".metadata.name",
          ".spec.replicas",
          ".metadata.labels.cluster",
          ".spec.volumeClaimTemplates[*].spec.resources.requests.storage");

  void check(ClusterObjects objects, Findings findings) {
    PulsarSettings settings = values.settings();
    for (List<String> row : objects.rows("statefulsets", COLUMNS)) {
      if (!row.get(0).equals(settings.namespace())) {
        continue;
      }
      if (row.get(1).equals(PulsarValues.RELEASE + "-zookeeper")) {
        members(Integer.parseInt(row.get(2)), findings);
        clusterName(row.get(3), findings);
        sizes("zookeeper_size", row.get(4), List.of(settings.zookeeperSize()), findings);
      } else if (row.get(1).equals(PulsarValues.RELEASE + "-bookie")) {
        bookies(Integer.parseInt(row.get(2)), findings);
        List<Quantity> wanted = List.of(settings.journalSize(), settings.ledgersSize());
        sizes("journal_size and ledgers_size", row.get(4), wanted, findings);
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
