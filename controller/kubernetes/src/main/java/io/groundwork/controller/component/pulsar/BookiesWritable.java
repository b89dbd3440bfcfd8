package io.groundwork.controller.component.pulsar;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.pulsar.PulsarPods.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Passes when every bookie is registered and accepts writes. A read-only bookie has a ready pod,
 * too. Each is asked from its own node, as the kubelet does, so that no firewall is in between.
 *
 * @param hosts the names of the hosts by those of their nodes
 */
record BookiesWritable(PulsarPods pods, Map<String, String> hosts) implements PulsarGate {
  private static final String BOOKIE = "bookie";

  /** 1 for a writable bookie, 0 for a read-only one, -1 for one that is not registered. */
  private static final String STATUS = "bookie_SERVER_STATUS";

  private static final int METRIC_MILLIS = 15_000;

  @Override
  public String name() {
    return "bookies writable";
  }

  @Override
  public boolean extendsOnProgress() {
    return true;
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return pods.judgeReady(nodeQueries, BOOKIE, bookies -> ask(nodeQueries, bookies));
  }

  private Verdict ask(NodeQueries nodeQueries, List<Pod> bookies) {
    List<String> readOnly = new ArrayList<>();
    for (Pod bookie : bookies) {
      String host = hosts.getOrDefault(bookie.node(), pods.controlPlane());
      QueryResult<Answer.Text> metric =
          nodeQueries.ask(
              host, new NodeQuery.Metric(bookie.address(), bookie.port(), STATUS, METRIC_MILLIS));
      if (!metric.isAnswered()) {
        return PulsarGate.closed(bookie.name(), metric);
      }
      String status = metric.answer().text().replaceFirst("^\\w+(\\{.*})? +(-?[0-9]+).*", "$2");
      if (status.equals("0")) {
        readOnly.add(bookie.name() + " on " + host);
      } else if (!status.equals("1")) {
        return new Verdict.NotYet(bookie.name() + " is not registered in ZooKeeper");
      }
    }
    return readOnly.isEmpty()
        ? new Verdict.Pass(bookies.size() + " of " + bookies.size() + " bookies writable")
        : new Verdict.Never(
            "read-only: "
                + String.join(", ", readOnly)
                + "; a bookie stops writing when its disk is nearly full: free space in"
                + " pulsar.directory, or look for another cause in the log of its pod");
  }
}
