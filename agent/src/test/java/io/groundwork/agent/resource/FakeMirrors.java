package io.groundwork.agent.resource;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorRoute;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.mirror.WriteBlock;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The two clusters of a mirror, as far as the resources ask them. */
final class FakeMirrors {
  static final String SOURCE = "source-id";

  final Map<String, MirrorRecord> records = new TreeMap<>();
  final Map<String, String> topicIds = new TreeMap<>(Map.of("orders", "id-1"));
  final List<MirrorRecord> mirrorsOfSource = new ArrayList<>();
  final List<String> topicsWithMessages = new ArrayList<>();
  final List<WriteBlock> blocks =
      new ArrayList<>(
          List.of(new WriteBlock("standby.prod.1", new NamePatterns(List.of("orders")))));
  String sourceId = SOURCE;
  boolean isSourceGone;

  static MirrorRoute route(String name, String servers, String prefix, List<String> topics) {
    return new MirrorRoute(
        new MirrorSelection(name, new NamePatterns(topics), new NamePatterns(List.of("*")), prefix),
        ClusterLogin.ofMember(servers),
        ClusterLogin.ofMember("b1:9092"));
  }

  Answer answer(MirrorQuery<?> query) {
    switch (query) {
      case MirrorQuery.ReadSource _ -> {
        return isSourceGone
            ? new MirrorAnswer.Silence("no broker answers", false)
            : new MirrorAnswer.Source(sourceId, Map.copyOf(topicIds), mirrorsOfSource);
      }
      case MirrorQuery.ReadTarget read -> {
        MirrorRecord own = records.get(read.selection().name());
        List<String> foreign =
            topicsWithMessages.stream()
                .filter(topic ->
                    read.selection().writes(topic)
                        && (own == null || !own.selection().writes(topic)))
                .toList();
        return new MirrorAnswer.Target("target-id", Map.copyOf(records), NameSample.of(foreign));
      }
      case MirrorQuery.StoreRecord store ->
          records.put(
              store.name(),
              MirrorRecord.parse(store.name(), Objects.requireNonNull(store.stored()).text()));
      case MirrorQuery.PackAdmin _ -> {
        return new Answer.Text("UEs=");
      }
      case MirrorQuery.LiftBlock lift -> blocks.removeIf(block -> block.name().equals(lift.name()));
      default -> {
        return new MirrorAnswer.Blocks(List.copyOf(blocks));
      }
    }
    return new Answer.Text("done");
  }
}
