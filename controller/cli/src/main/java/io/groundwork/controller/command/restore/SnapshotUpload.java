package io.groundwork.controller.command.restore;

import io.groundwork.agent.query.EtcdQuery;
import io.groundwork.controller.component.kubeadm.cluster.EtcdRestore;
import io.groundwork.controller.engine.RunContext;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.List;

/** Sends the bytes of a snapshot to the control planes, in chunks. */
final class SnapshotUpload extends OutputStream {
  private static final int WRITE_MILLIS = 120_000;

  private final RunContext context;
  private final List<String> hosts;
  private final long size;
  private final ByteArrayOutputStream chunk = new ByteArrayOutputStream();
  private long position;

  SnapshotUpload(RunContext context, List<String> hosts, long size) {
    this.context = context;
    this.hosts = hosts;
    this.size = size;
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) {
    chunk.write(bytes, from, length);
    if (chunk.size() >= EtcdQuery.CHUNK || position + chunk.size() == size) {
      send();
    }
  }

  private void send() {
    context.throwIfCancelled();
    EtcdQuery.WriteSnapshot query =
        new EtcdQuery.WriteSnapshot(size, position, chunk.toByteArray(), WRITE_MILLIS);
    for (String host : hosts) {
      var _ =
          context
              .sessionPool()
              .change(host, query)
              .orThrow(why ->
                  context.refuse(
                      host,
                      EtcdRestore.REFUSED,
                      why,
                      "The cluster runs as before. Remove the cause, then run the command again."));
    }
    position += chunk.size();
    chunk.reset();
  }
}
