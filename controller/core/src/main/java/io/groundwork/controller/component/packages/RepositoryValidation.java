package io.groundwork.controller.component.packages;

import io.groundwork.agent.resource.Repository;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.TextFile;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates package repositories, before any connection is made. */
public final class RepositoryValidation {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9-]{0,39}");
  private static final Pattern URL = Pattern.compile("(https?://|file:/)[^\\s\"'<>\\\\]+");
  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9._/+~-]+");

  private RepositoryValidation() {}

  /**
   * Rejects a repository that uses plain HTTP without a signing key: anyone on the network path
   * could replace its packages, and packages are installed as root.
   *
   * @return what is wrong; null if the packages are protected, or if the host accepts that they are
   *     not
   */
  public static @Nullable Violation unsigned(
      Host host, String repository, String url, @Nullable String key) {
    boolean isProtected = !url.startsWith("http:") || (key != null && !key.isBlank());
    return isProtected || MachineChecklist.UNSIGNED.about(repository).isAcceptedBy(host)
        ? null
        : new Violation(
            "repository "
                + repository
                + " uses http and has no signing key: anyone on the network path could replace its"
                + " packages, which are installed as root",
            "set its key, use an https URL, or accept it in the host's block: accept: ["
                + MachineChecklist.UNSIGNED.about(repository).id()
                + "]");
  }

  /**
   * Reports what is wrong with repositories.
   *
   * @param hosts that have these repositories
   * @param inventory the inventory's file
   * @param place path of the list in the inventory: {@code components, baseline, repositories}
   */
  public static void check(
      List<RepositorySetting> all,
      List<Host> hosts,
      Path inventory,
      Problems problems,
      String... place) {
    Set<String> names = new HashSet<>();
    for (RepositorySetting one : all) {
      if (!names.add(one.name())) {
        problems.error(
            "duplicate repository name " + one.name(), "each repository needs its own name", place);
      }
      if (!NAME.matcher(one.name()).matches()) {
        problems.error(
            "'" + one.name() + "' is not a valid repository name",
            "expected letters, digits and -",
            place);
      }
      if (!URL.matcher(one.url()).matches()) {
        problems.error(
            "repository " + one.name() + ": '" + one.url() + "' is not a valid URL",
            "expected a URL that begins with http://, https:// or file:///",
            place);
      }
      checkSuites(one, problems, place);
      if (one.key() == null) {
        checkUnsigned(one, hosts, problems, place);
      } else if (Repository.hasLogin(one.key())) {
        problems.errorForInstall(
            "repository "
                + one.name()
                + ": the URL of the key has a login, which every user of the machine could read",
            "download the key, and set key to that file",
            place);
      } else if (!Repository.isKeyUrl(one.key())) {
        checkKey(one, one.key(), inventory, problems, place);
      }
    }
  }

  private static void checkSuites(RepositorySetting one, Problems problems, String... place) {
    boolean words =
        one.suites().stream().allMatch(WORD.asMatchPredicate())
            && one.components().stream().allMatch(WORD.asMatchPredicate());
    boolean flat = one.suites().stream().allMatch(s -> s.endsWith("/"));
    if (!words) {
      problems.error(
          "repository " + one.name() + " has invalid suites or components",
          "expected, for example, suites: [bookworm] and components: [main]",
          place);
    } else if (flat != one.components().isEmpty()) {
      problems.error(
          "repository "
              + one.name()
              + (flat ? " is flat, but has components" : " has suites, but no components"),
          flat ? "remove components" : "set components, or use suites that end with a slash",
          place);
    }
  }

  private static void checkUnsigned(
      RepositorySetting one, List<Host> hosts, Problems problems, String... place) {
    Violation violation =
        hosts.stream()
            .map(host -> unsigned(host, one.name(), one.url(), null))
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
    if (violation != null) {
      problems.error(violation.message(), violation.hint(), place);
    } else {
      problems.warning(
          "repository " + one.name() + " has no key: its packages are not verified",
          "set key to the file with the public signing key",
          place);
    }
  }

  private static void checkKey(
      RepositorySetting one, String key, Path inventory, Problems problems, String... place) {
    String wrong = wrongKey(key, inventory);
    if (wrong != null) {
      problems.error(
          "repository " + one.name() + ": key " + key + " " + wrong,
          "expected a file on this machine, as written by gpg --armor --export",
          place);
    }
  }

  private static @Nullable String wrongKey(String key, Path inventory) {
    try {
      String text = TextFile.read(RepositorySetting.path(key, inventory)).text();
      return text.contains(Repository.ARMOR) ? null : "is not an ASCII-armored public key";
    } catch (InvalidPathException e) {
      return "is not a valid path: " + e.getReason();
    } catch (TextFile.UnknownEncoding e) {
      return "is not an ASCII-armored public key: " + e.getMessage();
    } catch (IOException e) {
      return "cannot be read: " + e.getMessage();
    }
  }
}
