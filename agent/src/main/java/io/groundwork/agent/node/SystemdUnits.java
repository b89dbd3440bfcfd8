package io.groundwork.agent.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** Queries the state of units, with one background process for all expected units. */
final class SystemdUnits {

  private final CommandRunner commands;
  private final boolean isCaching;
  private final Map<String, UnitState> known = new HashMap<>();
  private @Nullable FutureTask<Map<String, UnitState>> asked;

  SystemdUnits(CommandRunner commands, boolean isCaching) {
    this.commands = commands;
    this.isCaching = isCaching;
  }

  synchronized void preload(Collection<String> names) {
    List<String> units = List.copyOf(names);
    if (units.isEmpty()) {
      return;
    }
    FutureTask<Map<String, UnitState>> task = new FutureTask<>(() -> query(units));
    asked = task;
    DaemonThreads.start("units", task);
  }

  synchronized UnitState state(String name) throws IOException {
    FutureTask<Map<String, UnitState>> task = asked;
    if (task != null) {
      asked = null;
      known.putAll(result(task));
    }
    UnitState state = known.get(name);
    if (state == null) {
      state = query(List.of(name)).get(name);
      if (state == null) {
        throw new IOException("systemd did not report the state of " + name);
      }
      if (isCaching) {
        known.put(name, state);
      }
    }
    return state;
  }

  private static Map<String, UnitState> result(FutureTask<Map<String, UnitState>> task)
      throws IOException {
    try {
      return task.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException io) {
        throw new IOException(io.getMessage(), io);
      }
      throw new UncheckedIOException(new IOException(e.getCause()));
    } catch (InterruptedException | CancellationException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while querying systemd", e);
    }
  }

  private Map<String, UnitState> query(List<String> names) throws IOException {
    List<UnitProperties> shown = UnitProperties.show(commands, UnitState.PROPERTIES, names);
    Map<String, UnitState> byName = new HashMap<>();
    for (int i = 0; i < names.size(); i++) {
      byName.put(names.get(i), UnitState.of(shown.get(i)));
    }
    return byName;
  }
}
