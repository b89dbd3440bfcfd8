package io.groundwork.inventory;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Keeps results that are computed from values that never change. Threads may share it. */
public final class ResultCache {
  private final Map<Object, Object> results = new ConcurrentHashMap<>();

  /** Returns the result for a key, which always stands for results of the same type. */
  @SuppressWarnings("unchecked")
  public <T> T once(Object key, Supplier<T> compute) {
    Object result = results.get(key);
    if (result == null) {
      // Not computeIfAbsent: one result may need another.
      result = compute.get();
      results.put(key, result);
    }
    return (T) result;
  }
}
