package io.groundwork.inventory;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The hosts of one inventory by name. They never change, so results that need all of them are kept
 * here: otherwise a question for each host would take the square of their number.
 */
final class HostMap extends AbstractMap<String, Host> {
  private final Map<String, Host> hosts;
  private final ResultCache results = new ResultCache();

  HostMap(Map<String, Host> hosts) {
    this.hosts = Collections.unmodifiableMap(new LinkedHashMap<>(hosts));
  }

  /** Returns the result for a key, which always stands for results of the same type. */
  <T> T once(Object key, Supplier<T> compute) {
    return results.once(key, compute);
  }

  @Override
  public Set<Entry<String, Host>> entrySet() {
    return hosts.entrySet();
  }

  @Override
  public @Nullable Host get(Object name) {
    return hosts.get(name);
  }

  @Override
  public boolean containsKey(Object name) {
    return hosts.containsKey(name);
  }
}
