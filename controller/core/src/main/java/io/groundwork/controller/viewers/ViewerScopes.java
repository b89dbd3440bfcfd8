package io.groundwork.controller.viewers;

import io.groundwork.agent.data.DiskWait;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.query.ViewerScope.Part;
import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.ViewerNames;
import io.groundwork.controller.component.shared.service.LogFile;
import io.groundwork.controller.component.shared.service.LogSettings;
import io.groundwork.controller.engine.facts.GatherFacts;
import io.groundwork.controller.engine.facts.HostDisks;
import io.groundwork.controller.engine.facts.HungMembers;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Secret;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Derives from the inventory what a viewer's questions to a host may name. */
public final class ViewerScopes {
  /** The names that hold for the whole cluster. */
  private static final List<Part> SHARED =
      List.of(
          Part.ADDRESS,
          Part.PORT,
          Part.LISTENER,
          Part.VALUE,
          Part.CHROOT,
          Part.CONFIG_TOPIC,
          Part.NAMESPACE);

  private final PlanContext planContext;
  private final Inventory inventory;
  private final Inventory written;
  private final Map<String, ViewerNames> byHost = new HashMap<>();

  /** Any host may be asked about any other. */
  private final ViewerNames shared = new ViewerNames();

  public ViewerScopes(PlanContext planContext) {
    this.planContext = planContext;
    this.inventory = planContext.inventory();
    this.written = inventory.withHosts(inventory.content()::asWritten);
    for (Host host : inventory.hosts().values()) {
      ViewerNames own = names(host);
      byHost.put(host.name(), own);
      Map<Part, List<String>> parts = own.byPart();
      SHARED.forEach(part -> shared.add(part, parts.getOrDefault(part, List.of())));
    }
  }

  public ViewerScope of(Host host) {
    ViewerNames names = Objects.requireNonNull(byHost.get(host.name()));
    shared.byPart().forEach(names::add);
    // A run reads with the file's settings first, and then with those that the cluster has.
    List<FactRequest<?>> facts =
        Stream.of(written, inventory)
            .flatMap(each ->
                GatherFacts.requests(
                    Components.of(inventory),
                    each,
                    Objects.requireNonNull(each.hosts().get(host.name())))
                    .stream())
            .distinct()
            .sorted(Comparator.comparing(Object::toString))
            .toList();
    List<TakeoverTarget> takeovers =
        components(host).stream()
            .flatMap(each -> each.requirements(inventory, host).takeovers().stream())
            .toList();
    return new ViewerScope(facts, takeovers, names.mirrors(), names.byPart());
  }

  private ViewerNames names(Host host) {
    ViewerNames names =
        new ViewerNames()
            .add(Part.ADDRESS, List.of(host.address(), host.name()))
            .add(Part.PATH, HostDisks.systemPaths(host));
    LogSettings.on(host).keySet().forEach(name -> names.add(Part.LOG, LogFile.pathOf(host, name)));
    for (Component component : components(host)) {
      HostRequirements requirements = component.requirements(inventory, host);
      names.add(Part.DATA, requirements.dataDirectories());
      requirements.ports().stream()
          .flatMapToInt(port -> IntStream.rangeClosed(port.first(), port.last()))
          .forEach(port -> names.endpoint(host.address(), port));
      requirements.properties().values().stream()
          .filter(
              value -> inventory.secrets().stream().map(Secret::reveal).noneMatch(value::contains))
          .forEach(value -> names.add(Part.VALUE, value));
      if (component instanceof MemberComponent member) {
        names.add(Part.PHRASE, member.loggedSteps()).add(Part.PHRASE, HungMembers.ERRORS);
      }
      if (planContext.facts().containsKey(host.name())) {
        List<String> units = new ArrayList<>(component.loggedUnits(planContext, host));
        units.add(component.schema().name() + ".service");
        units.forEach(unit -> names.add(Part.UNIT, List.of(unit, new DiskWait(unit).name())));
        component.showToViewers(planContext, host, names);
      }
    }
    return names;
  }

  private List<Component> components(Host host) {
    return Components.of(inventory).stream()
        .filter(each -> host.has(each.schema().name()))
        .toList();
  }
}
