package io.groundwork.agent.wire;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An unmodifiable map of numbers, such as offsets by partition, in the order of its keys. An entry
 * takes 12 bytes instead of the 90 in a hash map, so that millions fit into the agent's heap.
 */
public final class NumberMap extends AbstractMap<Integer, Long> {
  private final int[] keys;
  private final long[] values;

  private NumberMap(Map<?, ?> map) {
    keys = new int[map.size()];
    values = new long[map.size()];
    int at = 0;
    for (Object key : map.keySet()) {
      keys[at++] = (Integer) key;
    }
    Arrays.sort(keys);
    map.forEach((key, value) -> values[Arrays.binarySearch(keys, (Integer) key)] = (Long) value);
  }

  public static Map<Integer, Long> copyOf(Map<Integer, Long> map) {
    return new NumberMap(map);
  }

  /** Does the same for a map whose types only its codec knows. */
  static Map<Integer, Long> ofBoxed(Map<?, ?> map) {
    return new NumberMap(map);
  }

  @Override
  public @Nullable Long get(@Nullable Object key) {
    int at = key instanceof Integer number ? Arrays.binarySearch(keys, number) : -1;
    return at < 0 ? null : values[at];
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return get(key) != null;
  }

  @Override
  public void forEach(BiConsumer<? super Integer, ? super Long> action) {
    for (int at = 0; at < keys.length; at++) {
      action.accept(keys[at], values[at]);
    }
  }

  @Override
  public Set<Map.Entry<Integer, Long>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return keys.length;
      }

      @Override
      public boolean contains(@Nullable Object other) {
        return other instanceof Map.Entry<?, ?> entry
            && containsKey(entry.getKey())
            && Objects.equals(get(entry.getKey()), entry.getValue());
      }

      @Override
      public Iterator<Map.Entry<Integer, Long>> iterator() {
        return IntStream.range(0, keys.length)
            .mapToObj(at -> Map.entry(keys[at], values[at]))
            .iterator();
      }
    };
  }
}
