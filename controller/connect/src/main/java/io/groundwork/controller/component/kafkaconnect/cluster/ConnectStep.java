package io.groundwork.controller.component.kafkaconnect.cluster;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A change of a connector, or of one of a mirror's clusters. */
public record ConnectStep(String name, Function<NodeChanges, Verdict> attempt) implements Step {
  /** Creates a step that is a single request. */
  public ConnectStep(String name, String host, NodeQuery<Answer.Text> query) {
    this(name, changes -> Verdict.ofText(changes.change(host, query)));
  }

  @Override
  public String component() {
    return Worker.NAME;
  }

  /** Outlasts the session of a consumer that was killed. */
  @Override
  public Duration timeout() {
    return Duration.ofSeconds(90);
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    return attempt.apply(nodeChanges);
  }

  /** Returns the step that writes the record of a mirror, or with null deletes it. */
  public static Step store(String text, Brokers to, String mirror, @Nullable MirrorRecord stored) {
    ClusterLogin login = ClusterLogin.ofMember(to.servers());
    return new ConnectStep(
        text, to.queryHost(), new MirrorQuery.StoreRecord(login, mirror, stored, 30_000));
  }
}
