package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.TreeRemoval;
import io.groundwork.agent.resource.packages.PackageRecord;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Other versions of containerd, runc or the CNI plugins on a drained node, whose remaining pods
 * restart. The node must then run a new pod, and pull the images that it could pull before.
 * Otherwise it gets its former programs back, which needs no API server.
 *
 * @param files the unit and drop-in that belong to the programs
 * @param packages are held afterwards
 * @param images are pulled in addition to one of each registry that the node has used
 */
public record RuntimeChange(
    String nodeName,
    List<ProgramLinks> links,
    List<File> files,
    List<Wanted> packages,
    List<String> images)
    implements Resource {
  /** Exists from the first change on a node until that node is back in service. */
  public static final String STATE = RecordStore.path("runtime-change");

  /** Says in one line what the present runtime was seen to do. */
  public static final String PROOF = STATE + "/proof";

  /** Holds working files. A killed run leaves it behind. */
  public static final String SCRATCH = RecordStore.path("runtime-scratch");

  private static final String OWNER = "kubeadm";
  private static final String SCRIPT = "runtime-change.sh";
  private static final String TRIED = "/run/groundwork-runtime-tried";

  /** The steps of the script, which takes their names in lower case. */
  private enum ScriptStep {
    TRY,
    BEGIN,
    KEEP_LINKS,
    KEEP_PACKAGES,
    STOP_PODS,
    ACTIVATE,
    TAKE_BACK
  }

  @Override
  public String id() {
    return "container runtime";
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Directory.Reverted(SCRATCH, true), new Directory.Reverted(STATE, true));
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    Drift.Collector drift = new Drift.Collector();
    for (ProgramLinks each : links) {
      each.observe(node).differences().forEach(drift::add);
    }
    for (Wanted each : packages) {
      new HeldPackages(OWNER, List.of(each.name()), each.version())
          .observe(node)
          .differences()
          .forEach(drift::add);
    }
    if (node.stat(STATE + "/links") != null || node.stat(STATE + "/packages") != null) {
      var unused = formerPackages(node); // Refuses the copies of a later format.
      drift.compare("change", "incomplete", "complete");
    } else if (node.stat(STATE) != null && node.stat(PROOF) == null) {
      drift.compare("change", "begun", "complete");
    }
    return drift.drift();
  }

  /** The pod of a network such as Calico replaces some of the CNI plugins when it restarts. */
  @Override
  public Drift observeApplied(NodeView node) throws IOException {
    return new RuntimeChange(nodeName, List.of(), files, packages, images).observe(node);
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    node.deleteIfPresent(TRIED);
    if (node.stat(STATE + "/packages") == null) {
      List<String> names = packages.stream().map(Wanted::name).toList();
      List<String> lines =
          node.packages(names).installed().stream().map(p -> p.name() + " " + p.version()).toList();
      String text = RecordKind.RUNTIME_CHANGE.text("the packages before a change.", lines);
      RecordStore.create(node, RecordKind.RUNTIME_CHANGE.path(), bytes(text));
    }
    stage(node);
    try {
      run(node, ScriptStep.BEGIN, images).orThrow("not changed");
      run(node, ScriptStep.KEEP_LINKS, replacedPaths(node)).orThrow("not changed");
      if (!packages.isEmpty()) {
        run(node, ScriptStep.KEEP_PACKAGES, List.of()).orThrow("not changed");
      }
      try {
        change(node);
      } catch (IOException e) {
        throw new IOException(e.getMessage() + "; " + takeBack(node), e);
      }
    } finally {
      TreeRemoval.removeTree(node, SCRATCH);
    }
  }

  private List<String> replacedPaths(Node node) throws IOException {
    List<String> paths = new ArrayList<>(files.stream().map(File::path).toList());
    for (ProgramLinks each : links) {
      each.observe(node).differences().forEach(d -> paths.add(each.directory() + "/" + d.what()));
    }
    List.copyOf(paths).forEach(path -> paths.add(path + FileBackup.ENDING));
    return paths;
  }

  private void change(Node node) throws IOException {
    run(node, ScriptStep.STOP_PODS, List.of()).orThrow("the pods cannot be ended");
    List<Resource> parts = new ArrayList<>(links);
    for (File each : files) {
      parts.addAll(List.of(new ParentDirectory(each.path()), each));
    }
    for (Resource each : parts) {
      Drift drift = each.observe(node);
      if (!drift.isEmpty()) {
        each.apply(node, drift);
      }
    }
    if (!packages.isEmpty()) {
      List<String> loose = new ArrayList<>(packages.stream().map(Wanted::name).toList());
      loose.removeAll(node.packages(loose).held());
      PackageRecord.of(node, OWNER).hold(node, loose);
      HeldPackages.install(node, OWNER, packages);
    }
    List<String> changed = programs().contains("containerd") ? List.of("containerd") : List.of();
    run(node, ScriptStep.ACTIVATE, changed).orThrow("the new runtime has failed");
  }

  /** Returns the outcome in words. Many repositories keep only the newest version of a package. */
  private String takeBack(Node node) throws IOException {
    String outcome = "the node has its former runtime back";
    String what = "links";
    var unused = run(node, ScriptStep.STOP_PODS, List.of()); // The way back does not depend on it.
    List<Wanted> former = formerPackages(node);
    try {
      if (!former.isEmpty()) {
        HeldPackages.install(node, OWNER, former);
      }
    } catch (IOException e) {
      what = "files";
      outcome += " as copies of its files, under the new package's name (" + e.getMessage() + ")";
    }
    CommandResult result = run(node, ScriptStep.TAKE_BACK, List.of(what));
    return outcome
        + (result.ok() ? "" : ", but " + result.output().strip())
        + ". It stays cordoned until the next install, which may also be one without the edit";
  }

  private static List<Wanted> formerPackages(NodeView node) throws IOException {
    RecordKind kind = RecordKind.RUNTIME_CHANGE;
    return RecordStore.read(node, kind.path(), kind::lines).orElse(List.of()).stream()
        .map(line -> new Wanted(line.replaceFirst(" .*", ""), line.replaceFirst(".* ", ""), true))
        .toList();
  }

  private static void stage(Node node) throws IOException {
    try (InputStream script = RuntimeChange.class.getResourceAsStream(SCRIPT)) {
      RecordStore.create(
          node, SCRATCH + "/" + SCRIPT, Objects.requireNonNull(script).readAllBytes());
    }
  }

  /** The script has shorter limits of its own. */
  private CommandResult run(Node node, ScriptStep step, List<String> arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "sh",
                SCRATCH + "/" + SCRIPT,
                step.name().toLowerCase(Locale.ROOT),
                nodeName,
                STATE));
    command.addAll(arguments);
    return node.run(Duration.ofMinutes(30), command);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** The programs of a change run on the node, and read its configuration. Nothing is installed. */
  public record Tried(RuntimeChange change) implements Resource {
    @Override
    public String id() {
      return "trial of the new container runtime";
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      boolean isDone =
          change.observe(node).isEmpty()
              || RecordStore.read(node, TRIED).orElse("").equals(change.programs());
      return isDone ? Drift.NONE : Drift.of("tried", "", change.programs());
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      stage(node);
      try {
        if (!change.packages().isEmpty()) {
          PackageTool.of(node.packages(List.of()).manager())
              .download(node, change.packages(), SCRATCH + "/packages");
        }
        List<String> trees = change.links().stream().map(ProgramLinks::tree).toList();
        change.run(node, ScriptStep.TRY, trees).orThrow("the runtime is unchanged");
      } finally {
        TreeRemoval.removeTree(node, SCRATCH);
      }
      RecordStore.create(node, TRIED, bytes(change.programs()));
    }
  }

  private String programs() {
    return (String.join(" ", links.stream().map(ProgramLinks::tree).toList())
            + " "
            + Wanted.describe(packages))
        .strip();
  }
}
