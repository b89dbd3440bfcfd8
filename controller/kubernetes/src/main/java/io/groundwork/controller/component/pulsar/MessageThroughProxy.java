package io.groundwork.controller.component.pulsar;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeTrials;
import io.groundwork.controller.component.TrialGate;
import io.groundwork.controller.component.Verdict;
import java.util.UUID;

/**
 * Passes when a client with the administrator's token sends a message through the proxy and reads
 * it. Each attempt has its own topic, without a subscription, so that Pulsar deletes it as inactive
 * if the run is interrupted.
 */
record MessageThroughProxy(PulsarPods pods) implements PulsarGate, TrialGate {
  @Override
  public String name() {
    return "message through proxy";
  }

  @Override
  public Verdict attempt(NodeTrials nodeTrials) {
    String id = UUID.randomUUID().toString();
    String topic = "persistent://public/default/groundwork-check-" + id;
    // The brokers may not create topics on their own, or only such with partitions.
    QueryResult<Answer.Text> created = pods.admin(nodeTrials, "topics", "create", topic);
    if (!created.isAnswered()) {
      return PulsarGate.closed("no topic can be created in public/default", created);
    }
    Verdict verdict = sendAndRead(nodeTrials, topic, "message-" + id);
    QueryResult<Answer.Text> deleted = pods.admin(nodeTrials, "topics", "delete", "--force", topic);
    return verdict instanceof Verdict.Pass && !deleted.isAnswered()
        ? PulsarGate.closed(topic + " cannot be deleted", deleted)
        : verdict;
  }

  private Verdict sendAndRead(NodeTrials nodeTrials, String topic, String message) {
    QueryResult<Answer.Text> sent =
        pods.client(nodeTrials, "produce", "--messages", message, topic);
    if (!sent.isAnswered()) {
      return PulsarGate.closed("the message cannot be sent", sent);
    }
    QueryResult<Answer.Text> read =
        pods.client(nodeTrials, "read", "--start-message-id", "earliest", topic);
    if (!read.isAnswered()) {
      return PulsarGate.closed("the message cannot be read", read);
    }
    return read.answer().text().contains(message)
        ? new Verdict.Pass("sent and read with the token of admin")
        : new Verdict.NotYet("the message was sent, but the reader did not get it");
  }
}
