package io.groundwork.agent.mirror;

import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.QueryResult;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the record of a mirror that still runs, after its topic was deleted. Without a record,
 * the copies would count as messages of the receiving cluster's own.
 */
public final class DeletedRecord {
  private DeletedRecord() {}

  /** Checks whether the cluster's answer can mean that the record of a mirror was deleted. */
  public static boolean isPossible(String name, MirrorAnswer.Target target) {
    return !target.mirrors().containsKey(name) && !target.foreignTopics().isEmpty();
  }

  /**
   * Returns the cluster with a record that is made from the connector. Returns it as it is if the
   * connector is missing or stopped for good, as during a removal, or has another source.
   *
   * @param readTarget asks the cluster about a selection
   */
  public static MirrorAnswer.Target replace(
      MirrorRoute route,
      MirrorAnswer.Target target,
      @Nullable MirrorConnector connector,
      Function<MirrorSelection, QueryResult<MirrorAnswer.Target>> readTarget)
      throws IOException {
    MirrorRecord made =
        connector == null || connector.isRetired()
            ? null
            : connector.asRecord(route.name()).orElse(null);
    if (made == null || !made.origin().isAt(route.source().servers())) {
      return target;
    }
    MirrorSelection wanted = route.selection();
    MirrorSelection added =
        wanted.withTopics(wanted.topics(), wanted.exclude().plus(made.topics()));
    MirrorAnswer.Target rest = readTarget.apply(added).orThrow();
    Map<String, MirrorRecord> mirrors = new TreeMap<>(rest.mirrors());
    mirrors.put(route.name(), made);
    return new MirrorAnswer.Target(rest.clusterId(), mirrors, rest.foreignTopics());
  }
}
