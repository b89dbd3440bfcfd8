package io.groundwork.probe;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A map for keys that are put only once, and that is only iterated. Millions of partitions in hash
 * maps would take most of a test's time, because their hash codes collide.
 */
final class AppendedMap<K, V> extends AbstractMap<K, V> {
  private final List<Map.Entry<K, V>> entries = new ArrayList<>();

  @Override
  public @Nullable V put(K key, V value) {
    entries.add(Map.entry(key, value));
    return null;
  }

  @Override
  public Set<Map.Entry<K, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return entries.size();
      }

      @Override
      public Iterator<Map.Entry<K, V>> iterator() {
        return entries.iterator();
      }
    };
  }
}
