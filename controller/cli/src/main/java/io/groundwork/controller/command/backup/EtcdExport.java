package io.groundwork.controller.command.backup;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.EtcdAnswer;
import io.groundwork.agent.query.EtcdQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.command.checklist.BackupChecklist;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A snapshot of etcd that waits on a control plane, with the files of all control planes. Closing
 * it deletes the snapshot there.
 *
 * @param host has the snapshot
 */
public record EtcdExport(RunContext context, String host, String id, Backup.Etcd etcd)
    implements BackupFile.SnapshotSource, AutoCloseable {
  private static final int SNAPSHOT_MILLIS = 600_000;
  private static final int READ_MILLIS = 60_000;

  /** Takes the snapshot on the first control plane that answers. */
  public static QueryResult<EtcdExport> take(RunContext context, PlanContext hosts) {
    List<KubeNode> planes =
        KubeNode.all(hosts).stream()
            .filter(node -> node.settings().controlPlane() && node.isMember())
            .toList();
    Map<String, EtcdAnswer.NodeFiles> files = new TreeMap<>();
    for (KubeNode node : planes) {
      QueryResult<EtcdAnswer.NodeFiles> read =
          context.sessionPool().ask(node.name(), new EtcdQuery.ReadFiles(READ_MILLIS));
      if (!read.isAnswered()) {
        return new QueryResult.Failed<>(node.name() + ": " + read.why());
      }
      files.put(node.name(), read.answer());
    }
    String id = UUID.randomUUID().toString();
    List<String> reasons = new ArrayList<>();
    for (KubeNode node : planes) {
      QueryResult<EtcdAnswer.Snapshot> saved =
          context
              .sessionPool()
              .attempt(
                  node.name(),
                  new EtcdQuery.SaveSnapshot(KubeNode.nodeName(node.host()), id, SNAPSHOT_MILLIS));
      if (saved.isAnswered()) {
        return saved.map(
            snapshot -> new EtcdExport(context, node.name(), id, new Backup.Etcd(snapshot, files)));
      }
      reasons.add(node.name() + ": " + saved.why());
    }
    return new QueryResult.Failed<>(
        reasons.isEmpty() ? "no control plane is running" : String.join("; ", reasons));
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    for (long position = 0; position < etcd.snapshot().size(); ) {
      context.throwIfCancelled();
      byte[] bytes =
          context
              .sessionPool()
              .ask(host, new EtcdQuery.ReadSnapshot(id, position, READ_MILLIS))
              .orThrow(why ->
                  context.refuse(
                      host, "the snapshot of etcd cannot be read", why, "Run the command again."))
              .bytes();
      if (bytes.length == 0) {
        throw new IOException("the snapshot of etcd on " + host + " ends early");
      }
      out.write(bytes);
      position += bytes.length;
    }
  }

  @Override
  public void close() {
    QueryResult<Answer.Text> deleted =
        context.sessionPool().attempt(host, new EtcdQuery.DeleteSnapshot(id, READ_MILLIS));
    if (!deleted.isAnswered()) {
      context.report(
          Event.Finding.warning(
              host,
              BackupChecklist.SNAPSHOT_LEFT,
              "a snapshot of etcd stays in " + EtcdQuery.SNAPSHOTS,
              deleted.why(),
              "A later backup deletes it."));
    }
  }
}
