package io.groundwork.controller.component.shared.service;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.ReadAccess;
import io.groundwork.agent.resource.FileCopy;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of another installation that an adopted service still reads: keystores, JAAS files,
 * keytabs, Java agents. They stay where they are, so that whatever renews them goes on working. If
 * the service's user cannot read one, the service gets the file's group; if that is not enough, it
 * gets a copy.
 *
 * @param service names the directory below /etc
 * @param properties of the inventory
 * @param jvmOptions of the inventory
 */
public record KeptFiles(
    String service, String user, Map<String, String> properties, List<String> jvmOptions) {
  private static final Pattern PATH =
      Pattern.compile("(?<![^\\s,=:\"'])(/[\\w.@+-]+)++(?![^\\s,:=\"';])");
  private static final Pattern READ_OPTION =
      Pattern.compile(
          "-javaagent:.*|-D[\\w.-]*(config|conf|Store|password\\.file|access\\.file)=.*");
  private static final Pattern KEYTAB = Pattern.compile("keyTab=\"([^\"]+)\"");
  private static final Pattern PROVIDED = Pattern.compile("\\$\\{\\w+:(/[^:}]+):");

  /** Describes the files of a service; one that is not adopted has none. */
  public static KeptFiles of(
      boolean isAdopted,
      String service,
      String user,
      Map<String, String> properties,
      List<String> jvmOptions) {
    return isAdopted
        ? new KeptFiles(service, user, properties, jvmOptions)
        : new KeptFiles(service, user, Map.of(), List.of());
  }

  private Set<String> paths() {
    List<String> texts = new ArrayList<>();
    properties.forEach((name, value) -> {
      PROVIDED.matcher(value).results().forEach(file -> texts.add(file.group(1)));
      if (name.endsWith(".location")) {
        texts.add(value);
      } else if (name.endsWith("sasl.jaas.config")) {
        KEYTAB.matcher(value).results().forEach(file -> texts.add(file.group(1)));
      }
    });
    jvmOptions.stream().filter(each -> READ_OPTION.matcher(each).matches()).forEach(texts::add);
    return texts.stream()
        .flatMap(text -> PATH.matcher(text).results())
        .map(path -> path.group())
        .filter(path -> Path.of(path).normalize().toString().equals(path))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns what must be known of the host. */
  public List<FactRequest.UserAccess> requests() {
    return paths().stream()
        .flatMap(path -> Stream.of(path, copy(path)))
        .map(path -> new FactRequest.UserAccess(user, path))
        .toList();
  }

  private String copy(String path) {
    return "/etc/" + service + copyName(path);
  }

  private static String copyName(String path) {
    return "/copy-of" + path.replace("-", "--").replace('/', '-');
  }

  /** Returns the kept files of all services of a host, without copies that can be made again. */
  public static List<String> originals(Facts facts) {
    List<String> all = ReadAccess.files(facts);
    return all.stream()
        .filter(path -> all.stream().map(KeptFiles::copyName).noneMatch(path::endsWith))
        .toList();
  }

  /** Returns how the service gets at the files on a host. */
  public Access on(Facts facts) {
    return new Access(this, facts);
  }

  /** Names no property, because some are passwords. */
  @Override
  public String toString() {
    return paths().toString();
  }

  /** How a service gets at its kept files on one host. */
  public record Access(KeptFiles files, Facts facts) {
    private boolean isCopied(String path) {
      ReadAccess original = ReadAccess.of(facts, files.user, path);
      return original == null
          ? ReadAccess.of(facts, files.user, files.copy(path)) != null
          : !original.isPossible();
    }

    private List<String> copied() {
      return files.paths().stream().filter(this::isCopied).toList();
    }

    /** Returns a property's value or a JVM option with the paths of the copies. */
    public String rewrite(String text) {
      List<String> copied = copied();
      return copied.isEmpty()
          ? text
          : PATH.matcher(text)
              .replaceAll(path ->
                  Matcher.quoteReplacement(
                      copied.contains(path.group()) ? files.copy(path.group()) : path.group()));
    }

    /** Returns the same for all values. */
    public Map<String, String> rewrite(Map<String, String> properties) {
      Map<String, String> rewritten = new LinkedHashMap<>(properties);
      if (!copied().isEmpty()) {
        rewritten.replaceAll((name, value) -> rewrite(value));
      }
      return rewritten;
    }

    /** Returns the same for all options. */
    public List<String> rewrite(List<String> options) {
      return options.stream().map(this::rewrite).toList();
    }

    /** Returns the copies, which belong to the service's configuration. */
    public List<Resource> copies() {
      return copied().stream()
          .<Resource>map(path -> new FileCopy(files.copy(path), path, files.user))
          .toList();
    }

    /** Returns the paths of the copies: the service restarts when one changes. */
    public List<String> inputs() {
      return copied().stream().map(files::copy).toList();
    }

    /** Returns the lines for the unit's section [Service]. */
    public List<String> unitLines() {
      String groups =
          files.paths().stream()
              .flatMap(path -> Stream.ofNullable(ReadAccess.of(facts, files.user, path)))
              .flatMap(access -> access.groups().stream())
              .distinct()
              .sorted()
              .map(String::valueOf)
              .collect(Collectors.joining(" "));
      return groups.isEmpty() ? List.of() : List.of("SupplementaryGroups=" + groups);
    }

    /** Reports files that are missing, and those that the service reads from a copy. */
    public void check(Findings findings, String host) {
      HostCheck check = new HostCheck(findings, host, ProgramChecklist.KEPT_FILES);
      for (String path : files.paths()) {
        boolean exists = ReadAccess.of(facts, files.user, path) != null;
        if (isCopied(path)) {
          check.warning(
              files.service + " reads " + path + " from its copy " + files.copy(path),
              exists
                  ? "the user " + files.user + " cannot read the original"
                  : "the original has gone",
              "After you replace the original, run install. Or move it to a place where "
                  + files.user
                  + " can read it, and change its path in the inventory.");
        } else if (exists) {
          check.pass(path);
        } else {
          check.warning(
              path + " does not exist",
              files.service + " does not start if it needs this file",
              "Copy it from another member, or correct its path in the inventory.");
        }
      }
    }
  }
}
