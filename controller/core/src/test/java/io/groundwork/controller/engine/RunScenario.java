package io.groundwork.controller.engine;

import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.archive.HostArchives;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.Playbook.Play;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.Report.HostStates;
import io.groundwork.controller.report.RunInfo;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Inventory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Holds fake nodes, components and gates, and runs operations on them. */
public final class RunScenario {
  private static final RunInfo RUN =
      new RunInfo(
          "20260504-120000-install-1",
          Instant.parse("2026-05-04T12:00:00Z"),
          "install",
          List.of("install", "-i", "hosts.yaml"),
          "ann",
          "desk",
          1,
          "1",
          "/home/ann/hosts.yaml");
  public final ActionJournal journal = new ActionJournal();
  public final Map<String, FakeSession> nodes = new LinkedHashMap<>();
  public final Map<String, FakeComponent> components = new LinkedHashMap<>();
  public final List<Event> events = Collections.synchronizedList(new ArrayList<>());
  private final Ticker ticker = new FakeTicker();
  public Cancellation cancellation = new Cancellation();
  private final Map<String, List<String>> roles = new LinkedHashMap<>();
  private final @Nullable PlanContextBuilder cluster;

  /** Values for the inventory of the fake hosts, by their path. */
  public final Map<String, String> edits = new LinkedHashMap<>();

  /** Where descriptions of archives are kept. Only inventories with download: hosts use it. */
  public Path cache = Path.of("target", "scenario-cache");

  public List<String> limit = List.of();
  public List<String> only = List.of();
  public boolean isDryRun;
  public ExitCodes exit = new ExitCodes(3);

  public RunScenario() {
    cluster = null;
  }

  /** Creates a scenario with the hosts and facts of a cluster, and the real components. */
  public RunScenario(PlanContextBuilder cluster) {
    this.cluster = cluster;
    for (String host : cluster.hosts()) {
      FakeSession node = new FakeSession(host, journal);
      node.facts = cluster.facts(host);
      nodes.put(host, node);
    }
  }

  public static File file(String path) {
    return new File(path, "so", "root", "root", "0644", false);
  }

  public static Service service(String name, String... inputs) {
    return new Service(name + ".service", List.of(inputs), "/started/" + name, "");
  }

  public static Archive archive(String path) {
    return new Archive(path, "some.tgz", "sha256", "00", 1 << 20, 1);
  }

  public FakeSession host(String name, String... roles) {
    this.roles.put(name, List.of(roles));
    FakeSession node = new FakeSession(name, journal);
    nodes.put(name, node);
    return node;
  }

  public FakeComponent component(String name, @Nullable String cluster) {
    FakeComponent component = FakeComponent.of(name, cluster);
    components.put(name, component);
    return component;
  }

  /** Adds a phase without gates, with the same resources on every host that has the component. */
  public Phase phase(FakeComponent of, String title, Resource... resources) {
    return phase(of, title, false, null, List.of(), resources);
  }

  /** Adds a phase with the same resources on every host that has the component. */
  public Phase phase(
      FakeComponent of,
      String title,
      boolean ahead,
      @Nullable RollingRestartPolicy rollingRestartPolicy,
      List<Gate> gates,
      Resource... work) {
    Map<String, List<Resource>> all = new LinkedHashMap<>();
    roles.forEach((host, has) -> {
      if (has.contains(of.name)) {
        all.put(host, List.of(work));
      }
    });
    Phase phase =
        new Phase(of.name, title, false, ahead, false, all, rollingRestartPolicy, gates, List.of());
    of.phases.add(phase);
    return phase;
  }

  public FakeGate open(String component, String name, @Nullable String host) {
    return gate(component, name, host, false, new AtomicReference<>(new Verdict.Pass("seen")));
  }

  public FakeGate gate(
      String component,
      String name,
      @Nullable String host,
      boolean writes,
      AtomicReference<Verdict> says) {
    return new FakeGate(component, name, host, writes, journal, says::get);
  }

  /** Adds drift for the resource on every host that has the component. */
  public void differs(String component, Resource resource, String what) {
    roles.forEach((host, has) -> {
      if (has.contains(component)) {
        nodes.get(host).differs(resource, what);
      }
    });
  }

  public HostStates run(Operation operation) {
    return run(operation, inputs());
  }

  HostStates run(Operation operation, RunInputs inputs) {
    RunScope scope = RunScope.of(inputs.inventory(), inputs.components().keySet(), limit, only, 8);
    return new OperationRunner(inputs, isDryRun ? scope.asDryRun() : scope, cancellation)
        .run(operation);
  }

  /** Lets another run follow one that was cancelled. */
  public void forgetCancellation() {
    cancellation = new Cancellation();
    nodes.values().forEach(node -> node.finishing = false);
  }

  /** Lets another run follow, with events and an exit code of its own. */
  public void forgetLastRun() {
    forgetCancellation();
    events.clear();
    exit = new ExitCodes(3);
  }

  public RunInputs inputs() {
    Map<String, Component> registered = new TreeMap<>(components);
    if (cluster != null) {
      ServiceLoader.load(Component.class).forEach(c -> registered.put(c.schema().name(), c));
    }
    return new RunInputs(
        cluster == null ? inventory() : cluster.inventory(),
        registered,
        cluster == null ? playbook(components.keySet()) : sitePlaybook(registered.keySet()),
        host -> nodes.get(host.name()).open(),
        specs -> cluster == null ? Map.of() : cluster.archives(),
        new HostArchives(cache),
        ticker,
        event -> {
          events.add(event);
          synchronized (this) {
            exit.add(event);
          }
        },
        RUN,
        new SettledSettings());
  }

  /** Returns a playbook with these components on all hosts. */
  private static Playbook playbook(Collection<String> components) {
    return new Playbook(components.stream().map(c -> new Play(c, c, Play.ALL)).toList());
  }

  private static Playbook sitePlaybook(Collection<String> components) {
    try {
      return PlaybookReader.read(Path.of("../playbooks/site.yaml"), List.copyOf(components));
    } catch (PlaybookReader.PlaybookException e) {
      throw new IllegalStateException(e);
    }
  }

  public int exit() {
    return exit.code();
  }

  public <E extends Event> List<E> events(Class<E> type) {
    return List.copyOf(events).stream().filter(type::isInstance).map(type::cast).toList();
  }

  private Inventory inventory() {
    HostsYaml yaml = HostsYaml.of("cluster: test");
    Map<String, ComponentSchema> schemas = new LinkedHashMap<>();
    roles.forEach((host, has) -> {
      yaml.set(
          "/hosts/" + host,
          "{address: %s.test, roles: [%s]}".formatted(host, String.join(", ", has)));
      has.forEach(role -> schemas.put(role, FakeComponent.of(role, null).schema()));
    });
    edits.forEach(yaml::set);
    return yaml.load(List.copyOf(schemas.values()));
  }
}
