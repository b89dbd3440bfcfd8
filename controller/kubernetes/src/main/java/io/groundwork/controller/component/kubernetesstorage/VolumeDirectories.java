package io.groundwork.controller.component.kubernetesstorage;

import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Passes when the directories of all local volumes exist. Pods that use them may start only then.
 *
 * @param paths the directories by host
 */
record VolumeDirectories(Map<String, List<String>> paths) implements Gate {
  private static final int LIST_MILLIS = 10_000;

  @Override
  public String name() {
    return "volume directories";
  }

  @Override
  public String component() {
    return StorageVolumes.NAME;
  }

  @Override
  public Duration timeout() {
    return Duration.ofSeconds(60);
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    int count = 0;
    for (Map.Entry<String, List<String>> host : paths.entrySet()) {
      QueryResult<HostAnswer.Listings> found =
          nodeQueries.ask(host.getKey(), new NodeQuery.Names(host.getValue(), LIST_MILLIS));
      if (!found.isAnswered()) {
        return Verdict.closed(found);
      }
      for (String path : host.getValue()) {
        if (!found.answer().byDirectory().containsKey(path)) {
          return new Verdict.NotYet(path + " is missing on " + host.getKey());
        }
        count++;
      }
    }
    return new Verdict.Pass(count + " on " + String.join(", ", paths.keySet()));
  }
}
