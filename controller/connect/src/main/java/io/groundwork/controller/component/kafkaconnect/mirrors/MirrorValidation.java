package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafkaconnect.cluster.MirrorSettings;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.security.AnonymousSettings;
import io.groundwork.controller.component.security.EncryptionStage;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates the mirrors of an inventory, with the inventories and client files that they name. */
public final class MirrorValidation {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][\\w-]{0,39}");
  private static final Pattern SERVER =
      Pattern.compile("(?:[\\w.-]+|\\[[0-9A-Fa-f:.]+]):([0-9]{1,5})");

  private final ListedMirror mirror;
  private final SettingProblems problems;

  private MirrorValidation(ListedMirror mirror, SettingProblems problems) {
    this.mirror = mirror;
    this.problems = problems;
  }

  /**
   * Checks whether a mirror can have this name. It is a part of those of topics, files and
   * accounts.
   */
  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  public static void check(Inventory inventory, Problems problems) {
    SettingProblems own = new SettingProblems(inventory, problems, Worker.NAME);
    List<Host> workers = inventory.with(Worker.NAME);
    own.check(
        host ->
            Worker.settings(host).mirrors().equals(Worker.settings(workers.get(0)).mirrors())
                ? null
                : new Violation(
                    "mirrors differ between " + workers.get(0).name() + " and " + host.name(),
                    "set them only under components"),
        "mirrors");
    ListedMirror.all(inventory).forEach(mirror -> new MirrorValidation(mirror, own).check());
  }

  private void check() {
    if (!isName(mirror.name())) {
      error("is not a valid name", "use at most 40 letters, digits, - and _");
    }
    new SelectionValidation(mirror, this::report).check();
    MirrorSettings.From from = mirror.settings().from();
    try {
      if ((from.inventory() == null) == (from.brokers() == null)) {
        error(
            "needs either from.inventory or from.brokers",
            "write from: {inventory: FILE}, or from: {brokers: \"HOST:PORT\"}",
            "from");
      } else if (from.inventory() == null) {
        checkBrokers(from);
      } else {
        checkInventory(from);
      }
    } catch (InvalidPathException e) {
      error("names no valid path: " + e.getReason(), "correct the path", "from");
    }
  }

  private void checkBrokers(MirrorSettings.From from) {
    if (from.user() != null) {
      error(
          "has from.user without from.inventory",
          "give the login of these brokers in a file: client: FILE",
          "from",
          "user");
    }
    for (String server : SourceLogin.servers(mirror).split(",", -1)) {
      Matcher address = SERVER.matcher(server);
      if (!address.matches() || Integer.parseInt(address.group(1)) > 65_535) {
        error(
            "has a broker without a valid address",
            "write HOST:PORT, separated by commas",
            "from",
            "brokers");
        return;
      }
    }
    checkOtherCluster();
    try {
      Map<String, String> login = SourceLogin.ofClientFile(mirror);
      if (login.getOrDefault("security.protocol", "").toUpperCase(Locale.ROOT).startsWith("SASL")
          && !login.containsKey("sasl.jaas.config")) {
        error(
            "has a client file with SASL, but without sasl.jaas.config",
            "put the login into that file",
            "from",
            "client");
      }
    } catch (IOException e) {
      error(
          "has a client file that cannot be used: " + e.getMessage(),
          "paths are relative to the file that names them",
          "from",
          "client");
    }
  }

  private void checkInventory(MirrorSettings.From from) {
    if (from.client() != null) {
      error(
          "has from.client together with from.inventory",
          "name a user of that inventory instead, or use from.brokers",
          "from",
          "client");
    }
    Inventory source = mirror.source().orElse(null);
    if (source == null) {
      error(
          "has a source whose inventory cannot be read: "
              + ListedMirror.firstError(mirror.loadSource().orElseThrow()),
          "correct it; if it is lost with its site, write from: {brokers: ADDRESSES} instead",
          "from",
          "inventory");
    } else if (source.with(Broker.NAME).isEmpty()) {
      error(
          "has a source without the role kafka",
          "name another inventory, or use from.brokers",
          "from",
          "inventory");
    } else if (checkOtherCluster()) {
      checkUser(source, from.user());
      checkLoop();
    }
  }

  /** Other names for the same brokers show only in the cluster's id, which the review compares. */
  private boolean checkOtherCluster() {
    Set<String> own = new HashSet<>();
    for (Host host : mirror.inventory().with(Broker.NAME)) {
      own.add(IpAddresses.endpoint(host.address(), Broker.settings(host).port()));
    }
    boolean isOwn =
        mirror.source().filter(mirror::belongsTo).isPresent()
            || Stream.of(SourceLogin.servers(mirror).split(",", -1)).anyMatch(own::contains);
    if (isOwn) {
      error(
          "has this cluster as its own source",
          "a mirror belongs in the inventory of the cluster that receives it",
          "from");
    }
    return !isOwn;
  }

  private void checkLoop() {
    mirror
        .loopThrough()
        .ifPresent(back ->
            error(
                "closes a loop: the mirror "
                    + back.name()
                    + " of "
                    + back.inventory().cluster()
                    + " copies the same topics from this cluster",
                "delete one of the two; after a fail-over, delete the old one from its inventory and run 'groundwork remove --mirror' there",
                "topics"));
  }

  private void checkUser(Inventory source, @Nullable String user) {
    EncryptionStage stage = SecuritySettings.wanted(source);
    if (user == null) {
      Host broker = source.with(Broker.NAME).get(0);
      if (!stage.isPlain()) {
        error(
            "needs from.user, because " + source.cluster() + " requires TLS",
            "add a user there that may read the topics, and name it here",
            "from");
      } else if (KeptListeners.of(broker)
          .filter(kept -> !KeptListeners.PLAINTEXT.equals(kept.protocol(kept.reached())))
          .isPresent()) {
        error(
            "has an adopted source with logins of its own",
            "write from: {brokers: ADDRESSES, client: FILE}",
            "from");
      } else if (source.with(SecuritySettings.NAME).isEmpty()
          && KeptListeners.of(broker).isEmpty()) {
        report(
            Violation.warning(
                "mirror %s has no from.user, and %s does not state security.encryption"
                    .formatted(mirror.name(), source.cluster()),
                "if that cluster is open, state encryption: none there; otherwise add a user there, and name it here"),
            "from");
      }
      AnonymousSettings.of(source)
          .ifPresent(rights -> checkRights(source, AnonymousSettings.USER, rights));
      return;
    }
    UserSettings settings = SourceAcls.users(source).get(user);
    if (!stage.isPreferred()) {
      error(
          "has from.user, but " + source.cluster() + " has no TLS",
          "delete the user here",
          "from",
          "user");
    } else if (settings == null) {
      error(
          "names the user " + user + ", which " + source.cluster() + " does not have",
          "add it to security.users there, and run install there",
          "from",
          "user");
    } else if (settings.login() != UserSettings.Login.PASSWORD
        && settings.login() != UserSettings.Login.CERTIFICATE) {
      error(
          "names a user whose login Groundwork does not issue",
          "use one with SASL/SCRAM or mTLS",
          "from",
          "user");
    } else {
      checkRights(source, user, settings);
    }
  }

  private void checkRights(Inventory source, String user, UserSettings settings) {
    List<String> lacking = SourceAcls.lackedByReader(user, settings, mirror.selection());
    if (!lacking.isEmpty()) {
      error(
          "cannot read everything as the user " + user + ", who lacks " + Format.shortList(lacking),
          "in "
              + source.cluster()
              + ", give it [read, describe_configs] for the topics, and the groups; or select less here",
          "from",
          "user");
    }
  }

  private void error(String what, String hint, String... keys) {
    report(new Violation("mirror " + mirror.name() + " " + what, hint), keys);
  }

  private void report(Violation violation, String... keys) {
    problems.checkShared(
        violation,
        Stream.concat(Stream.of("mirrors", mirror.name()), Stream.of(keys)).toArray(String[]::new));
  }
}
