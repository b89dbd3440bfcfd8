package io.groundwork.agent.viewer;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.ProcessWork;
import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.query.ViewerScope.Part;
import io.groundwork.agent.query.objects.ObjectRow;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What no record can have, because it changes between installs. A viewer may name it once the host
 * itself has answered with it in this session.
 */
final class SeenNames {
  private static final String HOST_IP = ".status.hostIP";

  final Set<Integer> processes = ConcurrentHashMap.newKeySet();
  final Set<String> logs = ConcurrentHashMap.newKeySet();
  final Set<String> nfsMounts = ConcurrentHashMap.newKeySet();
  final Set<String> podAddresses = ConcurrentHashMap.newKeySet();
  final Set<String> nodeAddresses = ConcurrentHashMap.newKeySet();
  private final ViewerScope scope;

  SeenNames(ViewerScope scope) {
    this.scope = scope;
  }

  void add(Facts facts) {
    facts.listeners().stream()
        .filter(each -> scope.has(Part.UNIT, each.unit()))
        .forEach(each -> processes.add(each.pid()));
    facts.mounts().stream()
        .filter(each -> each.type().startsWith("nfs"))
        .forEach(each -> nfsMounts.add(each.path()));
  }

  void add(NodeQuery<?> query, Answer answer) {
    if (answer instanceof ProcessWork work && work.pid() > 0) {
      logs.add(work.log());
    } else if (query instanceof KubernetesQuery.Objects list
        && answer instanceof Answer.Text table
        && list.columns().contains(ObjectRow.POD_IP)
        && scope.has(Part.NAMESPACE, list.namespace())) {
      for (ObjectRow pod : list.rows(table)) {
        podAddresses.addAll(pod.words(ObjectRow.POD_IP));
        if (list.columns().contains(HOST_IP)) {
          nodeAddresses.addAll(pod.words(HOST_IP));
        }
      }
    }
  }
}
