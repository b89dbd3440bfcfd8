package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * The certificate that a running Kafka process shows, and the authorities that it accepts. If the
 * files have changed since its start, the process reads them again, without a restart.
 *
 * @param unit the unit of the process; one that does not run reads the files at its start
 * @param host address of the process
 * @param port an encrypted port that requires certificates
 * @param certificate SHA-256 of the certificate, or of the whole chain if that can change alone;
 *     empty if the process may show any
 * @param authorities names of the accepted authorities
 * @param servers addresses of the brokers, or of the controllers
 * @param node the id of the process
 * @param listeners names of its encrypted listeners, in lower case
 * @param key path of the file with its key and certificate; empty to keep the one in use
 * @param trusted path of the file with the authorities
 */
public record KafkaCertificate(
    String unit,
    String host,
    int port,
    String certificate,
    String authorities,
    String servers,
    boolean isController,
    int node,
    List<String> listeners,
    String key,
    String trusted)
    implements KafkaResource {
  private static final int HANDSHAKE_MILLIS = 5000;
  private static final int RELOAD_MILLIS = 20_000;
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final long PAUSE_MILLIS = 200;

  /**
   * A process has several network threads, which serve new connections in turn and take over the
   * new files one after the other. By default there are three.
   */
  private static final int LOOKS = 9;

  public KafkaCertificate {
    listeners = List.copyOf(listeners);
  }

  @Override
  public String id() {
    return "certificate of port " + port;
  }

  @Override
  public Drift observe(NodeView machine) throws IOException {
    if (machine.unit(unit).mainPid() == 0) {
      return Drift.NONE;
    }
    QueryResult<HostAnswer.Certificate> seen = seen(machine);
    if (!seen.isAnswered()) {
      // A closed port belongs to a process that starts, with the new files. One that is only slow
      // may still accept retired keys.
      if (!machine.ask(new NodeQuery.Connect(host, port, HANDSHAKE_MILLIS)).isAnswered()) {
        return Drift.NONE;
      }
      seen = seen(machine);
    }
    return compare(seen);
  }

  /** Returns what the process shows. */
  private QueryResult<HostAnswer.Certificate> seen(NodeView machine) {
    return machine.ask(new NodeQuery.TlsServer(host, port, HANDSHAKE_MILLIS));
  }

  private Drift compare(QueryResult<HostAnswer.Certificate> result) {
    HostAnswer.Certificate seen = result.orElse(new HostAnswer.Certificate("", "", ""));
    String shown = certificate.equals(seen.chainDigest()) ? certificate : seen.digest();
    return new Drift.Collector()
        .compare("certificate", certificate.isEmpty() ? "" : shown, certificate)
        .compare("authorities", seen.authorities(), authorities)
        .drift();
  }

  @Override
  public void apply(Node machine, Drift drift) throws IOException {
    String unused =
        machine.change(
            new KafkaQuery.ReloadCertificates(
                servers, isController, node, listeners, key, trusted, RELOAD_MILLIS));
    long end = System.nanoTime() + LIMIT.toNanos();
    while (!showsNew(machine)) {
      if (System.nanoTime() > end) {
        throw new IOException(
            host
                + ":"
                + port
                + " still shows its former certificate after "
                + LIMIT.toSeconds()
                + " s");
      }
      Polling.pause(PAUSE_MILLIS, "the run was stopped");
    }
  }

  private boolean showsNew(NodeView machine) {
    for (int look = 0; look < LOOKS; look++) {
      if (!compare(seen(machine)).isEmpty()) {
        return false;
      }
    }
    return true;
  }
}
