package io.groundwork.controller.component.zookeeper;

import io.groundwork.controller.component.metrics.MetricsEndpoint;
import io.groundwork.controller.component.security.EncryptionStage;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.setting.IgnoredValues;
import io.groundwork.controller.component.shared.setting.JvmOptions;
import io.groundwork.controller.component.shared.setting.LogRules;
import io.groundwork.controller.component.shared.setting.MemberIds;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Validates the ZooKeeper settings of an inventory, before any connection is made. */
final class ZooKeeperValidation {
  private static final long LEAST_HEAP = 64L << 20;
  private static final String OPTION = "-Dzookeeper.";
  private static final Map<String, String> OURS =
      Map.of(
          "clientPort", "set zookeeper.client_port",
          "dataDir", "set zookeeper.data_dir",
          "server.*", "members are the hosts with the role zookeeper",
          "weight.*", "weights and groups are not supported: every member has one vote",
          "group.*", "weights and groups are not supported: every member has one vote",
          "dynamicConfigFile", "members are the hosts with the role zookeeper",
          "clientPortAddress", "ZooKeeper serves clients on every address");

  private static final String OUR_SUPER =
      "with dynamic_reconfig, each member has its own super user";
  private static final Map<String, String> OURS_IF_DYNAMIC =
      Map.of(
          "reconfigEnabled",
          "dynamic_reconfig sets it",
          "skipACL",
          "with dynamic_reconfig, any client could then change the members",
          "DigestAuthenticationProvider.*",
          OUR_SUPER);

  private static final String SECURITY = "components.security defines the certificates and ports";
  private static final Map<String, String> OURS_IF_ENCRYPTED =
      Map.of(
          "serverCnxnFactory", SECURITY,
          "secureClientPort*", SECURITY,
          "client.portUnification", SECURITY,
          "sslQuorum*", SECURITY,
          "portUnification", SECURITY,
          "ssl.keyStore.*", SECURITY,
          "ssl.trustStore.*", SECURITY,
          "ssl.quorum.*", SECURITY,
          "ssl.clientAuth", "clients without a certificate could change everything",
          "ssl.authProvider", "clients without a certificate could change everything");

  /** The oldest version that reads certificates as PEM, and encrypts connections of members. */
  private static final String ENCRYPTED_FROM = "3.5.5";

  /** The oldest version with which dynamic reconfiguration was tested. */
  private static final String DYNAMIC_FROM = "3.6.4";

  private ZooKeeperValidation() {}

  private static @Nullable Violation version(Host host) {
    Violation unsupported = SettingRules.version(of(host).version(), 3, 5, 10, "");
    return unsupported == null ? SettingRules.release(of(host).version()) : unsupported;
  }

  static void check(Inventory inventory, Problems problems) {
    SettingProblems settings = new SettingProblems(inventory, problems, ZooKeeper.NAME);
    settings.check(ZooKeeperValidation::version, "version");
    settings.check(ZooKeeperValidation::metrics, "version");
    boolean isEncrypted = SecuritySettings.wanted(inventory).isEncrypted();
    settings.check(h -> isEncrypted ? encryption(of(h)) : null, "version");
    settings.check(h -> SettingRules.digests(of(h).sha512(), of(h).sha256()), "archive");
    settings.check(h -> SettingRules.heap(of(h).heap(), LEAST_HEAP), "heap");
    settings.check(h -> JvmOptions.check(of(h).jvmOptions(), inventory), "jvm_options");
    LogRules.validate(inventory, settings, ZooKeeper.NAME);
    Violation tooMany = new Violation("logback keeps at most 20 files", "raise size instead");
    settings.check(h -> of(h).logging().keep() > 20 ? tooMany : null, "logging", "keep");
    IgnoredValues.check(settings, ZooKeeper.NAME, h -> of(h).properties(), h -> of(h).jvmOptions());
    settings.check(h -> SettingRules.directory(of(h).dataDir()), "data_dir");
    settings.check(h -> ports(of(h)));
    settings.check(h -> unprotected(of(h), inventory), "unprotected");
    settings.check(h -> dynamic(of(h), inventory), "dynamic_reconfig");
    settings.check(h -> id(of(h)), "id");
    EncryptionStage stage = ZooKeeperListeners.wantedBy(inventory);
    ZooKeeperListeners listeners = new ZooKeeperListeners(stage, stage, Map.of());
    Function<Host, Map<String, String>> generated =
        h -> h.has(SecuritySettings.NAME) ? listeners.lines(h) : Map.of();
    settings.checkProperties(
        h -> of(h).properties(),
        (h, name) -> {
          Violation refused = property(name, h, isEncrypted);
          return refused != null
              ? refused
              : IgnoredValues.overridden(
                  "'" + name + "'",
                  of(h).properties().getOrDefault(name, ""),
                  generated.apply(h).get(name),
                  "remove it; " + SECURITY);
        });
    settings.checkItems(
        h -> of(h).jvmOptions(),
        (h, option) -> option(option, of(h), generated.apply(h)),
        "jvm_options");
    settings.check(h -> whitelist(of(h).properties()), "properties", "4lw.commands.whitelist");
    ZooKeeperProperties.check(
        inventory,
        settings,
        h -> of(h).version(),
        h -> version(h) == null ? of(h).properties() : Map.of());
    MemberIds.checkUnique(
        inventory, ZooKeeper.NAME, h -> of(h).id(), "each member needs its own id", problems);
    checkMembers(inventory, problems);
  }

  /** ZooKeeper advises ids up to 255, and needs them for its extended types, such as TTL nodes. */
  private static @Nullable Violation id(ZooKeeperSettings settings) {
    Integer id = settings.id();
    return id == null || id <= 255 || settings.adopted()
        ? null
        : new Violation(
            "id " + id + " is above 255",
            "expected 1 to 255; only an adopted ensemble keeps higher ids");
  }

  /** ZooKeeper turns lines of zoo.cfg into system properties, which replace those of the JVM. */
  private static @Nullable Violation option(
      String option, ZooKeeperSettings settings, Map<String, String> generated) {
    String[] parts = option.split("=", 2);
    if (parts.length < 2 || !option.startsWith(OPTION)) {
      return null;
    }
    String name = parts[0].substring(OPTION.length());
    String subject = "'" + parts[0] + "'";
    if (generated.containsKey(name)) {
      return IgnoredValues.overridden(
          subject, parts[1], generated.get(name), "remove it; " + SECURITY);
    }
    return settings.properties().containsKey(name)
        ? null
        : IgnoredValues.overridden(
            subject,
            parts[1],
            ZooCfg.DEFAULTS.get(name),
            "set " + name + " under zookeeper.properties");
  }

  private static @Nullable Violation ports(ZooKeeperSettings s) {
    return ZooKeeperProperties.checkPorts(s.clientPort(), s.peerPort(), s.electionPort());
  }

  private static @Nullable Violation encryption(ZooKeeperSettings settings) {
    return settings.version().atLeast(ENCRYPTED_FROM)
        ? null
        : new Violation(
            "ZooKeeper " + settings.version() + " cannot encrypt its connections",
            "use version " + ENCRYPTED_FROM + " or later, or set security.encryption to none");
  }

  private static @Nullable Violation property(String name, Host host, boolean isEncrypted) {
    ZooKeeperSettings settings = of(host);
    if (name.startsWith("metricsProvider.") && MetricsEndpoint.of(host, ZooKeeper.NAME) != null) {
      return new Violation(
          "'" + name + "' cannot be set as a property", "set metrics.zookeeper_port");
    }
    if (settings.adopted() && name.equals("clientPortAddress")) {
      return null;
    }
    Violation violation = SettingRules.property(name, OURS);
    if (violation == null && isEncrypted) {
      violation = SettingRules.property(name, OURS_IF_ENCRYPTED);
    }
    return violation == null && settings.dynamicReconfig()
        ? SettingRules.property(name, OURS_IF_DYNAMIC)
        : violation;
  }

  private static @Nullable Violation metrics(Host host) {
    boolean isMissing =
        MetricsEndpoint.of(host, ZooKeeper.NAME) != null && !of(host).version().atLeast("3.6");
    return isMissing
        ? new Violation(
            "ZooKeeper " + of(host).version() + " cannot serve metrics",
            "use version 3.6.0 or later, or remove components.metrics")
        : null;
  }

  private static @Nullable Violation dynamic(ZooKeeperSettings settings, Inventory inventory) {
    List<ZooKeeperSettings> all =
        inventory.with(ZooKeeper.NAME).stream().map(ZooKeeperValidation::of).toList();
    if (all.stream().anyMatch(s -> s.dynamicReconfig() != settings.dynamicReconfig())) {
      return new Violation(
          "dynamic_reconfig is true on some members and false on others",
          "set the same value for all: components.zookeeper.dynamic_reconfig");
    }
    if (!settings.dynamicReconfig()) {
      return null;
    }
    if (SecuritySettings.wanted(inventory).isEncrypted()) {
      return new Violation(
          "dynamic_reconfig is not supported with TLS",
          "set dynamic_reconfig: false: the list of members would keep the unencrypted port open");
    }
    if (!settings.version().atLeast(DYNAMIC_FROM)) {
      return new Violation(
          "dynamic_reconfig is not supported with ZooKeeper " + settings.version(),
          "use version " + DYNAMIC_FROM + " or later, or set dynamic_reconfig: false");
    }
    return all.size() == 1
        ? new Violation(
            "dynamic_reconfig is set, but a standalone server has no member list",
            "set dynamic_reconfig: false, or use three members")
        : null;
  }

  private static @Nullable Violation unprotected(ZooKeeperSettings settings, Inventory inventory) {
    for (String name : settings.unprotected()) {
      Host host = inventory.hosts().get(name);
      if (host == null || !ZooKeeper.hasRole(host)) {
        return new Violation(
            "'" + name + "' is not a ZooKeeper member",
            "expected names of hosts with the role zookeeper");
      }
    }
    return null;
  }

  static @Nullable Violation whitelist(Map<String, String> properties) {
    String list = properties.get("4lw.commands.whitelist");
    boolean asked =
        list == null
            || List.of(list.split("[, ]+", -1)).stream()
                .anyMatch(w -> w.equals("srvr") || w.equals("*"));
    return asked
        ? null
        : new Violation(
            "srvr is not in the whitelist", "add srvr, which the gates (health checks) need");
  }

  private static void checkMembers(Inventory inventory, Problems problems) {
    // Counts by role, because a host with invalid settings is a member, too.
    long members = inventory.hosts().values().stream().filter(ZooKeeper::hasRole).count();
    if (members > 0 && members % 2 == 0) {
      problems.warning(
          members + " ZooKeeper members tolerate no more failures than " + (members - 1),
          "use an odd number: 3 tolerate one failure, 5 tolerate two",
          "hosts");
    }
  }

  private static ZooKeeperSettings of(Host host) {
    return ZooKeeper.settings(host);
  }
}
