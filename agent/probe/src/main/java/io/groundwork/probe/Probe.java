package io.groundwork.probe;

import io.groundwork.agent.node.DaemonThreads;
import io.groundwork.agent.node.Slowness;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.wire.Frame;
import io.groundwork.agent.wire.FrameReader;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.ProtocolException.TooLargeException;
import io.groundwork.agent.wire.Request;
import io.groundwork.probe.client.TlsWarmUp;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;

/**
 * Main class of the probe. Reads queries from standard input and writes answers to standard output
 * in any order, until the input ends. With {@code --train} it only loads the classes that queries
 * need.
 */
public final class Probe {
  private final FrameWriter<Answer> writer;
  private final QueryDispatcher queryDispatcher = new QueryDispatcher();

  private Probe(FrameWriter<Answer> writer) {
    this.writer = writer;
  }

  public static void main(String[] arguments) {
    FileOutputStream out = new FileOutputStream(FileDescriptor.out);
    System.setOut(System.err);
    // Disables Kerberos, which is not used here and whose detection needs time and name lookups.
    System.setProperty("zookeeper.sasl.client", "false");
    // Each client puts its PEM key into a key store in memory, and takes it out again. The probe
    // never writes such a store, so stretching its empty password protects nothing.
    System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
    int exit = 0;
    try {
      if (arguments.length > 0 && arguments[0].equals("--train")) {
        ProbeClassDataTraining.run();
      } else {
        new Probe(new FrameWriter<>(out, Answer.class)).serve();
      }
    } catch (IOException e) {
      System.err.println("the probe stops: " + e.getMessage());
      exit = 1;
    }
    Runtime.getRuntime().halt(exit);
  }

  private void serve() throws IOException {
    DaemonThreads.start("TLS warm-up", TlsWarmUp::run);
    FileInputStream in = new FileInputStream(FileDescriptor.in);
    FrameReader<Request.Query> reader = new FrameReader<>(in, Request.Query.class);
    for (Frame<Request.Query> next = reader.next(); next != null; next = reader.next()) {
      if (next instanceof Frame.Control<Request.Query>) {
        NodeQuery<?> query = ((Frame.Control<Request.Query>) next).message().query();
        DaemonThreads.start("question " + next.id(), new Task(next.id(), query));
      }
    }
    try {
      queryDispatcher.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private final class Task implements Runnable {
    private final int id;
    private final NodeQuery<?> query;

    private Task(int id, NodeQuery<?> query) {
      this.id = id;
      this.query = query;
    }

    @Override
    public void run() {
      try {
        long began = System.nanoTime();
        Answer answer = queryDispatcher.answer(query);
        int unused = Slowness.MACHINE.after(System.nanoTime() - began);
        send(answer);
      } catch (IOException e) {
        System.err.println("the agent has disconnected: " + e.getMessage());
      }
    }

    private void send(Answer answer) throws IOException {
      try {
        writer.sendLong(id, answer);
      } catch (TooLargeException e) {
        String why = "the cluster is too large for one answer: " + e.getMessage();
        writer.send(id, new Answer.Failure(why, true));
      }
    }
  }
}
