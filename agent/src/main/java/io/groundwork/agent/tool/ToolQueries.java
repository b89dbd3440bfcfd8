package io.groundwork.agent.tool;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.ToolQuery;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Answers the queries about the client tool of a session. */
public final class ToolQueries {
  /** The descriptor of {@link ToolQuery#PROPERTIES}. The files that they name get the next ones. */
  private static final int PROPERTIES = 3;

  private final Function<NodeQuery<?>, Answer> probe;
  private volatile @Nullable ToolProcess tool;

  public ToolQueries(Function<NodeQuery<?>, Answer> probe) {
    this.probe = probe;
  }

  /** Returns the answer; a {@link Answer.Failure} if the query failed. */
  public Answer answer(ToolQuery<?> query) {
    try {
      if (query instanceof ToolQuery.Start start) {
        return start(start);
      }
      ToolProcess running = Objects.requireNonNull(tool, "no tool was started");
      if (query instanceof ToolQuery.Write write) {
        running.write(write.bytes());
        return new Answer.Numeric(write.bytes().length);
      } else if (query instanceof ToolQuery.Interrupt) {
        running.interrupt();
        return new Answer.Numeric(running.pid());
      }
      return running.read();
    } catch (IOException e) {
      return new Answer.Failure(String.valueOf(e.getMessage()), true);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Answer.Failure("interrupted", true);
    }
  }

  private Answer start(ToolQuery.Start query) throws IOException {
    String script = query.argv().get(0);
    if (!Files.isExecutable(Path.of(script))) {
      throw new IOException(script + " does not exist, or cannot be executed");
    }
    ToolProcess started = ToolProcess.start(query, files(query.login()));
    tool = started;
    return new Answer.Numeric(started.pid());
  }

  /** Returns the properties and the files that they name, by the numbers of their descriptors. */
  private Map<Integer, byte[]> files(ToolQuery.Login login) throws IOException {
    Properties properties = new Properties();
    properties.putAll(login.properties());
    if (login.keptListener() != null) {
      var query = new ToolQuery.KeptLogin(login.keptListener());
      properties.putAll(QueryResult.of(query, probe.apply(query)).orThrow().properties());
    }
    Map<Integer, byte[]> files = new HashMap<>();
    for (String name : properties.stringPropertyNames()) {
      if (name.endsWith(".location")) {
        int descriptor = PROPERTIES + 1 + files.size();
        files.put(descriptor, content(login, properties.getProperty(name)));
        properties.setProperty(name, "/dev/fd/" + descriptor);
      }
    }
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    properties.store(text, null);
    files.put(PROPERTIES, text.toByteArray());
    return files;
  }

  private static byte[] content(ToolQuery.Login login, String location) throws IOException {
    String given = login.files().get(location);
    if (given == null && !Files.isRegularFile(Path.of(location))) {
      throw new IOException(location + " is missing, and the login needs it");
    }
    return given == null
        ? Files.readAllBytes(Path.of(location))
        : given.getBytes(StandardCharsets.UTF_8);
  }
}
