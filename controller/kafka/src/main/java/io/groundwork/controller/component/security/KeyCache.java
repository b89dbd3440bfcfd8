package io.groundwork.controller.component.security;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the results of a computation that always gives the same one for the same input. */
final class KeyCache<T> {
  private final Map<Object, T> results = new ConcurrentHashMap<>();

  /** Computes a result. */
  interface Computation<T> {
    T compute() throws IOException;
  }

  /** Returns the result for an input, and computes it if there is none yet. */
  T get(Object input, Computation<T> computation) throws IOException {
    T result = results.get(input);
    if (result == null) {
      result = computation.compute();
      results.put(input, result);
    }
    return result;
  }
}
