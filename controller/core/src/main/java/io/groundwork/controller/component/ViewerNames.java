package io.groundwork.controller.component;

import io.groundwork.agent.mirror.MirrorRoute;
import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.query.ViewerScope.Part;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Collects what a viewer's questions to one host may name. */
public final class ViewerNames {
  private final Map<Part, Set<String>> names = new EnumMap<>(Part.class);
  private final List<MirrorRoute> mirrors = new ArrayList<>();

  public ViewerNames add(Part part, Collection<String> more) {
    names.computeIfAbsent(part, _ -> new TreeSet<>()).addAll(more);
    return this;
  }

  public ViewerNames add(Part part, String name) {
    return add(part, List.of(name));
  }

  public ViewerNames endpoint(String address, int port) {
    return add(Part.ADDRESS, address).add(Part.PORT, String.valueOf(port));
  }

  public ViewerNames listener(String address, int port) {
    return endpoint(address, port).add(Part.LISTENER, address + " " + port);
  }

  public ViewerNames command(List<String> words) {
    return add(Part.COMMAND, ViewerScope.command(words));
  }

  public void mirror(MirrorRoute route) {
    mirrors.add(route);
  }

  public List<MirrorRoute> mirrors() {
    return List.copyOf(mirrors);
  }

  /** Returns the names in a fixed order. */
  public Map<Part, List<String>> byPart() {
    Map<Part, List<String>> all = new EnumMap<>(Part.class);
    names.forEach((part, own) -> all.put(part, List.copyOf(own)));
    return all;
  }
}
