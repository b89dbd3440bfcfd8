package io.groundwork.controller.component.pulsar;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.pulsar.PulsarPods.Pod;
import java.util.List;
import java.util.Map;

/**
 * Passes when every proxy refuses a request to the admin API that has no token. Unlike {@link
 * TokenRequired} it only reads, so a run that changes nothing also notices an open cluster.
 *
 * @param hosts the names of the hosts by those of their nodes
 */
record ProxiesAuthenticate(PulsarPods pods, Map<String, String> hosts) implements PulsarGate {
  private static final String PROXY = "proxy";
  private static final int HTTP_MILLIS = 15_000;

  @Override
  public String name() {
    return "proxies authenticate";
  }

  @Override
  public boolean extendsOnProgress() {
    return true;
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return pods.judgeReady(nodeQueries, PROXY, proxies -> ask(nodeQueries, proxies));
  }

  private Verdict ask(NodeQueries nodeQueries, List<Pod> proxies) {
    for (Pod proxy : proxies) {
      QueryResult<Answer.Numeric> result =
          nodeQueries.ask(
              hosts.getOrDefault(proxy.node(), pods.controlPlane()),
              new NodeQuery.HttpStatus(
                  proxy.address(), proxy.port(), "/admin/v2/clusters", HTTP_MILLIS));
      if (!result.isAnswered()) {
        return PulsarGate.closed(proxy.name(), result);
      }
      long status = result.answer().value();
      if (status == 200) {
        return new Verdict.Never(
            proxy.name()
                + " lets anyone use the admin API; remove what switches the authentication off from pulsar.values, or from the image");
      }
      if (status != 401 && status != 403) {
        return new Verdict.NotYet(proxy.name() + " answers with HTTP status " + status);
      }
    }
    return new Verdict.Pass(
        proxies.size() + " of " + proxies.size() + " proxies refuse a request without a login");
  }
}
