package io.groundwork.controller.command.execution;

import io.groundwork.controller.component.Component;
import io.groundwork.inventory.ComponentSchema;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;

/** Lists all components by name. */
public final class ComponentRegistry {
  private final Map<String, Component> components = new TreeMap<>();

  public ComponentRegistry() {
    for (Component component : ServiceLoader.load(Component.class)) {
      components.put(component.schema().name(), component);
    }
  }

  public Map<String, Component> components() {
    return components;
  }

  public List<ComponentSchema> schemas() {
    return components.values().stream().map(Component::schema).toList();
  }
}
