package io.groundwork.agent.condition;

import io.groundwork.agent.condition.Condition.Lookup;
import io.groundwork.agent.node.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Looks up names with the C library, like every JVM. Lookups run in parallel, each with a time
 * limit. A thread that blocks is abandoned and ends with the agent.
 */
final class NameLookups {
  /** A lookup that takes longer would block programs in any case, so its result does not matter. */
  static final long LIMIT_MILLIS = 2500;

  /** A name server that takes longer gets a warning, however long it takes. */
  static final long SLOW_MILLIS = 1000;

  /** A lookup in progress. */
  static final class Pending {
    private final String name;
    private final long began = System.nanoTime();
    private final FutureTask<Lookup> task;

    Pending(String name, Callable<List<String>> ask) {
      this.name = name;
      this.task =
          new FutureTask<>(() -> {
            List<String> answer = ask.call();
            return new Lookup(name, answer, millis(), true);
          });
      DaemonThreads.start("lookup " + name, task);
    }

    private long millis() {
      return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    }

    /** Returns the result, or that there was none in time. */
    Lookup await(long limitMillis) throws IOException {
      try {
        long left = Math.max(1, limitMillis - millis());
        return task.get(left, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        return new Lookup(name, List.of(), millis(), false);
      } catch (ExecutionException e) {
        throw new IOException(name + " could not be looked up: " + e.getCause(), e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted while " + name + " was looked up", e);
      }
    }
  }

  /** Waits for lookups. Behind a slow name server, those of optional names are given up. */
  static List<Lookup> await(List<Pending> lookups, Set<String> optionalNames, Lookup nonexistent)
      throws IOException {
    List<Lookup> found = new ArrayList<>();
    for (Pending each : lookups) {
      boolean isAwaited = nonexistent.answered() || !optionalNames.contains(each.name);
      found.add(each.await(isAwaited ? LIMIT_MILLIS : 0));
    }
    return found;
  }

  /** Starts the lookup of a name. An address is returned as it is. */
  static Pending startLookup(String name) {
    return new Pending(name, () -> addresses(name));
  }

  /** Starts a reverse lookup. */
  static Pending startReverseLookup(String address) {
    return new Pending(address, () -> names(address));
  }

  private static List<String> addresses(String name) {
    List<String> addresses = new ArrayList<>();
    try {
      for (InetAddress each : InetAddress.getAllByName(name)) {
        addresses.add(each.getHostAddress());
      }
    } catch (UnknownHostException e) {
      return List.of(); // An unknown name is a valid result.
    }
    return addresses;
  }

  private static List<String> names(String address) {
    try {
      // Returns the address itself if it has no name, or if the name has another address.
      String name = InetAddress.getByName(address).getCanonicalHostName();
      return name.equals(address) ? List.of() : List.of(name);
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  private NameLookups() {}
}
