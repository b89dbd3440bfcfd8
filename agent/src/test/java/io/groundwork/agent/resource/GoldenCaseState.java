package io.groundwork.agent.resource;

import io.groundwork.agent.node.BlockDevices.BlockDevice;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.DiskContent;
import io.groundwork.agent.node.FirewallState;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.query.AccountReview;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.kubernetes.ProgramSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Holds the state of a node as the lines of a golden case define it, and the commands that the case
 * expects.
 */
public abstract class GoldenCaseState {
  record StoredFile(PathStatus pathStatus, String content) {}

  final List<String> steps = new ArrayList<>();
  final Map<String, StoredFile> files = new TreeMap<>();
  final Map<String, String> facts = new HashMap<>();
  final Map<String, BlockDevice> devices = new HashMap<>();
  final Map<String, DiskContent> contents = new TreeMap<>();
  final Map<String, List<String>> live = new TreeMap<>();
  final Map<String, List<String>> kept = new TreeMap<>();
  FirewallState firewall = FirewallState.NONE;
  final Deque<ExpectedCommand> expectedCommands = new ArrayDeque<>();

  record ExpectedCommand(String argv, CommandResult commandResult, List<String> effects) {}

  /** Creates a node without recorded original state, unless a case adds some. */
  GoldenCaseState() {
    put("/var/lib/groundwork", PathStatus.Kind.DIRECTORY, List.of("0700", "0", "0"), "");
    put("/var/lib/groundwork/before", PathStatus.Kind.DIRECTORY, List.of("0755", "0", "0"), "");
    facts.put("absent /etc/yum.repos.d", "");
    facts.put("absent " + UpgradeRecord.PATH, "");
    facts.put("absent " + ProgramSettings.KUBELET_PATCH, "");
    facts.put("absent " + KubernetesCertificates.STARTED, "");
    for (String what :
        List.of(
            "hosts",
            "swap",
            "selinux",
            "selinux-kept",
            "packages-kubeadm",
            "hugepages",
            "module-overlay",
            "module-br_netfilter",
            "sysctl-vm.swappiness")) {
      facts.put("absent /var/lib/groundwork/before/" + what, "");
    }
  }

  /** Adds the state that one line of a case describes. */
  public void define(String line) {
    List<String> w = List.of(line.split(" ", -1));
    switch (w.get(0)) {
      case "user" -> {
        facts.put("user " + w.get(1), w.get(2) + " " + w.get(3));
        facts.put("uid " + w.get(2), w.get(1));
      }
      case "group" -> {
        facts.put("group " + w.get(1), w.get(2));
        facts.put("gid " + w.get(2), w.get(1));
      }
      case "no" -> facts.put(line.substring(3), "");
      case "filled-on", "space" -> facts.put(w.get(0) + " " + w.get(1), after(line, 2));
      case "unit" -> facts.put("unit " + w.get(1), after(line, 2));
      case "environment" -> facts.put("environment " + w.get(1), after(line, 2));
      case "answer" -> facts.put("answer " + w.get(1), after(line, 2));
      case "answers" -> facts.keySet().removeIf(key -> key.matches("(answer|refuse) .*"));
      case "reply", "refuse" -> {
        facts.keySet().removeAll(List.of("reply " + w.get(1), "refuse " + w.get(1)));
        facts.put(w.get(0) + " " + w.get(1), text(after(line, 2)));
      }
      case "sysctl" -> {
        facts.put("sysctl " + w.get(1), after(line, 3));
        facts.put("can " + w.get(1), w.get(2));
      }
      case "dir" -> put(w.get(1), PathStatus.Kind.DIRECTORY, w.subList(2, 5), "");
      case "file" -> put(w.get(1), PathStatus.Kind.FILE, w.subList(2, 5), text(after(line, 5)));
      case "link" -> put(w.get(1), PathStatus.Kind.LINK, List.of("0777", "0", "0"), w.get(2));
      case "packages" -> facts.put("packages", w.get(1));
      case "package" -> facts.put("package " + w.get(1), after(line, 2));
      case "removes" -> facts.put("removes " + w.get(1), w.get(2));
      case "filter" -> firewall = new FirewallState(w.get(1), after(line, 2), Map.of(), Map.of());
      case "zone" -> zone(w.get(1), w.get(2)).add(after(line, 3));
      case "unzone" -> zone(w.get(1), w.get(2)).remove(after(line, 3));
      case "device" -> {
        String uuid = w.get(2).equals("-") ? "" : w.get(2);
        List<String> mounts = w.get(3).equals("-") ? List.of() : List.of(w.get(3));
        devices.put(w.get(1), new BlockDevice(uuid, after(line, 4), mounts));
      }
      case "content" -> {
        // DEVICE TYPE UUID MOUNT BOOT-MOUNT LABEL
        List<String> mounts = w.get(4).equals("-") ? List.of() : List.of(w.get(4));
        List<String> boot = w.get(5).equals("-") ? List.of() : List.of(w.get(5));
        contents.put(
            w.get(1),
            new DiskContent(w.get(1), w.get(2), w.get(3), after(line, 6), mounts, boot, List.of()));
      }
      case "nodevice" -> devices.put(w.get(1), null);
      case "gone" -> {
        files.keySet().removeIf(p -> p.equals(w.get(1)) || p.startsWith(w.get(1) + "/"));
        facts.put("absent " + w.get(1), "");
      }
      case "fingerprint" -> facts.put("fingerprint " + w.get(1), w.get(2));
      case "absent" -> facts.put("absent " + w.get(1), "");
      case "run" ->
          expectedCommands.add(
              new ExpectedCommand(
                  after(line, 2),
                  new CommandResult(Integer.parseInt(w.get(1)), ""),
                  new ArrayList<>()));
      case "says" -> {
        ExpectedCommand run = expectedCommands.removeLast();
        expectedCommands.add(
            new ExpectedCommand(
                run.argv(),
                new CommandResult(run.commandResult().exitCode(), text(after(line, 1))),
                run.effects()));
      }
      case "then" -> expectedCommands.getLast().effects().add(after(line, 1));
      default -> throw new IllegalArgumentException(line);
    }
  }

  /** Returns the rules of a zone: at runtime ({@code live}) or after a reload ({@code kept}). */
  List<String> zone(String name, String when) {
    (when.equals("live") ? kept : live).computeIfAbsent(name, n -> new ArrayList<>());
    List<String> rules =
        (when.equals("live") ? live : kept).computeIfAbsent(name, n -> new ArrayList<>());
    firewall = null;
    return rules;
  }

  boolean allCommandsRan() {
    return expectedCommands.isEmpty();
  }

  static String after(String line, int words) {
    String[] parts = line.split(" ", words + 1);
    return parts.length > words ? parts[words] : "";
  }

  static String text(String escaped) {
    return escaped.replace("\\n", "\n").replace("\\t", "\t");
  }

  void put(String path, PathStatus.Kind kind, List<String> modeUidGid, String content) {
    PathStatus pathStatus =
        new PathStatus(
            kind,
            Integer.parseInt(modeUidGid.get(0), 8),
            Integer.parseInt(modeUidGid.get(1)),
            Integer.parseInt(modeUidGid.get(2)),
            content.getBytes(StandardCharsets.UTF_8).length,
            0);
    files.put(path, new StoredFile(pathStatus, content));
  }

  /**
   * Answers with the text of the line {@code reply KIND TEXT}, fails with that of {@code refuse
   * KIND TEXT}, or answers with the values of all lines {@code answer NAME VALUE} by name.
   */
  Answer answer(String kind) {
    if (facts.containsKey("refuse " + kind)) {
      return new Answer.Failure(fact("refuse " + kind), false);
    }
    if (facts.containsKey("reply " + kind)) {
      String reply = fact("reply " + kind);
      return kind.equals("ExitCode")
          ? new Answer.Numeric(Long.parseLong(reply))
          : new Answer.Text(reply);
    }
    Map<String, String> answers = new TreeMap<>();
    facts.forEach((key, value) -> {
      if (key.startsWith("answer ")) {
        answers.put(key.substring("answer ".length()), value);
      }
    });
    if (kind.equals("ReviewAccounts")) {
      answers.values().retainAll(List.of("recorded"));
      return new AccountReview(
          true,
          List.copyOf(answers.keySet()),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of());
    }
    return switch (kind) {
      case "Accounts" -> new ClusterAnswer.Accounts(answers);
      case "Differences" ->
          new ClusterAnswer.Differences(
              answers.entrySet().stream()
                  .map(each -> new Difference(each.getKey(), "", each.getValue()))
                  .toList());
      case "TlsServer" ->
          answers.isEmpty()
              ? new Answer.Failure("no answer", false)
              : new HostAnswer.Certificate(
                  answers.getOrDefault("certificate", ""),
                  answers.getOrDefault("chain", ""),
                  answers.getOrDefault("authorities", ""));
      default -> new ClusterAnswer.Settings(answers);
    };
  }

  String fact(String key) {
    String value = facts.get(key);
    if (value == null) {
      throw new AssertionError("not scripted: " + key);
    }
    return value;
  }

  StoredFile file(String path) {
    StoredFile thing = files.get(path);
    if (thing == null) {
      throw new AssertionError("not scripted: " + path);
    }
    return thing;
  }
}
