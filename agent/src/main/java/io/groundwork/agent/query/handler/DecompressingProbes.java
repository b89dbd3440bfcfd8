package io.groundwork.agent.query.handler;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a second probe for the queries that read the messages of users. It borrows the codecs from
 * the Kafka on the node, so that the first probe need not bring their native libraries to every
 * host.
 */
final class DecompressingProbes implements AutoCloseable {
  private static final String CODECS = "{zstd-jni,lz4-java,snappy-java}-*.jar";

  private final Path directory;
  private final ClientLogRelay clientLog;
  private final Map<String, ProbeProcess> byLibraries = new HashMap<>();
  private @Nullable Path unpacked;

  /**
   * @param directory of the probe's program
   */
  DecompressingProbes(Path directory, ClientLogRelay clientLog) {
    this.clientLog = clientLog;
    this.directory = directory;
  }

  /**
   * @param libraries the directory with Kafka's jars
   */
  Answer ask(NodeQuery<?> query, String libraries) {
    try {
      return probe(libraries).ask(query);
    } catch (IOException e) {
      return new Answer.Failure("the codecs in " + libraries + " cannot be used: " + e, false);
    }
  }

  private synchronized ProbeProcess probe(String libraries) throws IOException {
    ProbeProcess probe = byLibraries.get(libraries);
    if (probe == null) {
      List<String> codecs = codecs(Path.of(libraries));
      if (unpacked == null) {
        // The codecs unpack their native libraries, and /tmp may not allow programs.
        unpacked =
            Files.createTempDirectory(MemoryUploads.locate(directory), "codecs").toAbsolutePath();
      }
      probe =
          new ProbeProcess(directory, clientLog, List.of("-Djava.io.tmpdir=" + unpacked), codecs);
      byLibraries.put(libraries, probe);
    }
    return probe;
  }

  static List<String> codecs(Path libraries) throws IOException {
    List<String> jars = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(libraries, CODECS)) {
      found.forEach(jar -> jars.add(jar.toString()));
    }
    Collections.sort(jars);
    return jars;
  }

  @Override
  public synchronized void close() {
    byLibraries.values().forEach(ProbeProcess::close);
    if (unpacked != null) {
      try (Stream<Path> files = Files.list(unpacked)) {
        for (Path file : files.toList()) {
          Files.delete(file);
        }
        Files.delete(unpacked);
      } catch (IOException e) {
        System.err.println(unpacked + " was not deleted: " + e);
      }
    }
  }
}
