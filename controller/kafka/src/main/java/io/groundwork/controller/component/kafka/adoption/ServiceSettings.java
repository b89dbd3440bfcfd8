package io.groundwork.controller.component.kafka.adoption;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The settings of one component on one host, with their comments. */
public final class ServiceSettings {
  /** Texts, numbers, booleans, and lists or maps of them, by key. */
  public final Map<String, Object> values = new LinkedHashMap<>();

  /** The values as the inventory has them, with references in place of secrets. */
  public final SortedMap<String, String> properties = new TreeMap<>();

  /** The comment behind a setting or property, by its name. */
  public final Map<String, String> comments = new HashMap<>();

  /** What the process has, but the inventory has no place for. */
  public final List<String> remarks = new ArrayList<>();

  void set(String key, Object value) {
    values.put(key, value);
  }

  void set(String key, Object value, String comment) {
    values.put(key, value);
    comments.put(key, comment);
  }

  /** Sets a value unless it is the default. */
  void setUnless(Object standard, String key, Object value) {
    if (!standard.equals(value)) {
      values.put(key, value);
    }
  }
}
