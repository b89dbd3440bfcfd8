package io.groundwork.controller.viewers;

import com.google.auto.service.AutoService;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.ViewerLogin;
import io.groundwork.agent.resource.viewers.ViewerFiles;
import io.groundwork.controller.component.AccessControl;
import io.groundwork.controller.component.Admission;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.UsesLocalFiles;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.runtime.BuildVersion;
import io.groundwork.controller.ssh.PublicKeyFile;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.KeyAccess;
import io.groundwork.inventory.LocalPaths;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Gives SSH keys a login on every host that can only look. */
@AutoService(Component.class)
public final class ViewersComponent implements UsesLocalFiles, AccessControl {
  private static final String NAME = "viewers";
  private static final PathState INSTALLED = new PathState(ViewerFiles.FOLDER);

  private static final Function<PlanContext, ViewerScopes> SCOPES = ViewerScopes::new;

  /** The viewers in the inventory. */
  public record ViewerSettings(
      @Setting(
              doc =
                  "The file with each viewer's public SSH key, by a name: {monitor: monitor.pub}.",
              required = true)
          @OnChange(
              value = OnChange.Effect.NO_RESTART,
              note = "Ends the open sessions of all viewers.",
              see = "docs/guides/viewers.md")
          Map<String, String> keys) {}

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(NAME, ViewerSettings.class, false, true, List.of());
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    if (inventory.keys() == KeyAccess.ALL) {
      new SettingProblems(inventory, problems, NAME)
          .checkAll(
              host -> {
                Map<String, String> names = new HashMap<>();
                return files(inventory, host).entrySet().stream()
                    .flatMap(each -> check(each, names));
              },
              "keys");
    }
  }

  private static Stream<Violation> check(
      Map.Entry<String, Path> viewer, Map<String, String> namesByKey) {
    if (!viewer.getKey().matches("\\w[\\w-]{0,62}")) {
      return Stream.of(
          new Violation(
              "'" + viewer.getKey() + "' is no name of a viewer", "use letters, digits, - and _"));
    }
    try {
      return Stream.ofNullable(
              namesByKey.putIfAbsent(PublicKeyFile.read(viewer.getValue()), viewer.getKey()))
          .map(other ->
              new Violation(
                  other
                      + " and "
                      + viewer.getKey()
                      + " have the same key. If you removed one of them, the key could still log in",
                  "give each viewer a key of its own"));
    } catch (IOException e) {
      return Stream.of(new Violation(String.valueOf(e.getMessage()), PublicKeyFile.HINT));
    }
  }

  private static Map<String, Path> files(Inventory inventory, Host host) {
    Map<String, Path> files = new TreeMap<>();
    if (host.has(NAME)) {
      Path base = inventory.file().toAbsolutePath().resolveSibling("");
      host.settings(NAME, ViewerSettings.class)
          .keys()
          .forEach((name, file) -> files.put(name, LocalPaths.resolve(file, base)));
    }
    return files;
  }

  @Override
  public List<Path> localFiles(Inventory inventory) {
    return inventory.with(NAME).stream()
        .flatMap(host -> files(inventory, host).values().stream())
        .distinct()
        .toList();
  }

  @Override
  public List<Admission> admissions(Host host) {
    return host.settings(NAME, ViewerSettings.class).keys().keySet().stream()
        .sorted()
        .map(name -> new Admission("the viewer " + name, "log in", any -> without(any, name)))
        .toList();
  }

  private static Host without(Host host, String name) {
    Map<String, String> rest = new TreeMap<>(host.settings(NAME, ViewerSettings.class).keys());
    rest.remove(name);
    return host.with(NAME, new ViewerSettings(rest));
  }

  @Override
  public List<FactRequest<?>> requestsOnEveryHost() {
    return List.of(INSTALLED);
  }

  /** A host loses the login also if the whole block was removed. */
  @Override
  public List<Phase> phases(PlanContext planContext) {
    Inventory inventory = planContext.inventory();
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    for (Host host : inventory.keys() == KeyAccess.ALL ? planContext.reached() : List.<Host>of()) {
      Map<String, String> keys = new TreeMap<>();
      files(inventory, host).forEach((name, file) -> keys.put(name, key(file)));
      if (!keys.isEmpty()) {
        ViewerScope scope = planContext.once(SCOPES).of(host);
        work.put(host.name(), List.of(new ViewerLogin(BuildVersion.number(), keys, scope)));
      } else if (hasLogin(planContext, host)) {
        work.put(host.name(), List.of(new ViewerLogin.Reverted()));
      }
    }
    return work.isEmpty() ? List.of() : List.of(new Phase(NAME, "Viewers", work));
  }

  @Override
  public List<Phase> installedPhases(PlanContext planContext) {
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    planContext.reached().stream()
        .filter(host -> hasLogin(planContext, host))
        .forEach(host ->
            work.put(host.name(), List.of(new ViewerLogin("", Map.of(), ViewerScope.NONE))));
    return work.isEmpty() ? List.of() : List.of(new Phase(NAME, "Viewers", work));
  }

  private static boolean hasLogin(PlanContext planContext, Host host) {
    return planContext.facts(host).answer(INSTALLED).file() != null;
  }

  private static String key(Path file) {
    try {
      return PublicKeyFile.read(file);
    } catch (IOException e) {
      throw new InvalidInputException(
          "viewers.keys", String.valueOf(e.getMessage()), "Correct the file.");
    }
  }
}
