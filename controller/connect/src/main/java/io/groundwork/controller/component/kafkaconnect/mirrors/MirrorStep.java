package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A change of one of a mirror's clusters that is a single request. */
record MirrorStep(String name, String host, NodeQuery<Answer.Text> query) implements Step {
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
    return Verdict.ofText(nodeChanges.change(host, query));
  }

  /** Returns the step that writes the record of a mirror, or with null deletes it. */
  static Step store(String text, Brokers brokers, String mirror, @Nullable MirrorRecord stored) {
    return new MirrorStep(
        text,
        brokers.queryHost(),
        new MirrorQuery.StoreRecord(
            ClusterLogin.ofMember(brokers.servers()), mirror, stored, 30_000));
  }
}
