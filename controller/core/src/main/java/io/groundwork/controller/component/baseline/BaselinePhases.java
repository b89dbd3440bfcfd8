package io.groundwork.controller.component.baseline;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.PrivateFile;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.DataDisk;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.FileBackup;
import io.groundwork.agent.resource.Firewall;
import io.groundwork.agent.resource.HugePages;
import io.groundwork.agent.resource.KernelModule;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.SeLinux;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Service.ServiceDisabled;
import io.groundwork.agent.resource.Sysctl;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.component.Bundle;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Prerequisites;
import io.groundwork.controller.component.shared.service.KernelRepair;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Defines what is configured on the machines, and in which order: see {@link #all()}. A change that
 * could lock the controller out is first applied at runtime only, then confirmed over a new
 * connection, and only then made permanent.
 */
final class BaselinePhases {
  private static final String LIMITS = "/etc/security/limits.d/90-groundwork.conf";

  private final PlanContext planContext;

  BaselinePhases(PlanContext planContext) {
    this.planContext = planContext;
  }

  List<Phase> all() {
    List<Phase> phases = new ArrayList<>();
    add(phases, "Firewall", h -> firewall(h, false), this::firewallGates);
    add(phases, "Firewall kept", h -> firewall(h, true), work -> List.of());
    add(phases, "Packages", this::packages, work -> List.of());
    add(phases, "Kernel", this::kernel, work -> List.of());
    add(phases, "Disks", this::disks, work -> List.of());
    addTime(phases);
    add(phases, "SELinux", h -> selinux(h, false), work -> reconnectGates(work, SeLinux.GUARD));
    add(phases, "SELinux kept", h -> selinux(h, true), work -> List.of());
    return phases;
  }

  Prerequisites prerequisites(Host host) {
    boolean keepsTime = Baseline.settings(host).time() != BaselineSettings.Time.LEAVE;
    return Prerequisites.of(packages(host))
        .and(Prerequisites.of(keepsTime ? time(host) : List.of()))
        .and(
            Prerequisites.of(
                kernel(host).stream()
                    .filter(each -> each instanceof KernelModule module && module.wasAbsent())
                    .toList()));
  }

  List<String> loggedUnits(Host host) {
    List<String> units = new ArrayList<>(prerequisites(host).units());
    units.addAll(KernelRepair.loggedUnits(kernel(host)));
    return units;
  }

  /** Adds a phase, unless no host has resources for it. */
  private void add(
      List<Phase> phases,
      String title,
      Function<Host, List<Resource>> resources,
      Function<List<Host>, List<Gate>> gates) {
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    List<Host> hosts = new ArrayList<>();
    for (Host host : planContext.hostsWith(Baseline.NAME)) {
      List<Resource> of = resources.apply(host);
      if (!of.isEmpty()) {
        work.put(host.name(), of);
        hosts.add(host);
      }
    }
    if (!work.isEmpty()) {
      phases.add(new Phase(Baseline.NAME, title, work).withGates(gates.apply(hosts)));
    }
  }

  /**
   * Returns the distribution packages that later phases need, and the repositories they come from.
   */
  private List<Resource> packages(Host host) {
    BaselineSettings settings = Baseline.settings(host);
    List<Resource> work = new ArrayList<>();
    settings.repositories().forEach(one -> work.add(one.resource(planContext.inventory().file())));
    List<Wanted> wanted = packageNames(host).stream().map(Wanted::any).toList();
    if (!wanted.isEmpty()) {
      work.add(new Packages(Baseline.NAME, wanted));
    }
    return Bundle.withKeys(planContext.inventory(), work);
  }

  static List<String> packageNames(Host host) {
    List<String> names = new ArrayList<>(Baseline.runsChrony(host) ? List.of("chrony") : List.of());
    Baseline.settings(host).disks().stream()
        .filter(disk -> disk.device() != null)
        .forEach(disk -> names.add(DataDisk.tools(disk.type())));
    names.addAll(Baseline.settings(host).packages());
    return names.stream().distinct().toList();
  }

  private List<Resource> kernel(Host host) {
    BaselineSettings settings = Baseline.settings(host);
    List<Resource> work = new ArrayList<>(Baseline.modules(host, planContext.facts(host)));
    new TreeMap<>(settings.sysctl())
        .forEach((key, value) -> {
          if (!MachineChecklist.SYSCTL.about(key).isAcceptedBy(host)) {
            SysctlModules.of(planContext.facts(host), key)
                .filter(module -> !work.contains(module))
                .ifPresent(work::add);
            work.add(new Sysctl(key, value));
          }
        });
    work.addAll(KernelRepair.resources(work));
    if (settings.transparentHugepage() != BaselineSettings.HugePages.LEAVE
        && !BaselineChecklist.TRANSPARENT_HUGEPAGE.isAcceptedBy(host)) {
      work.add(new HugePages(word(settings.transparentHugepage())));
    }
    if (!settings.limits().isEmpty()) {
      work.add(new File(LIMITS, limits(settings.limits()), "root", "root", "0644", false));
    }
    return work;
  }

  /**
   * Returns the content of the limits file. Root is listed by name, because a star does not include
   * root (limits.conf(5)).
   */
  private static String limits(Map<String, String> limits) {
    StringBuilder text =
        new StringBuilder("# Written by Groundwork; changes here are overwritten.\n");
    new TreeMap<>(limits)
        .forEach((item, value) ->
            List.of("*", "root")
                .forEach(who -> text.append(who + " - " + item + " " + value + "\n")));
    return text.toString();
  }

  private List<Resource> disks(Host host) {
    return DataDisks.of(host).stream().map(d -> DataDisks.resource(planContext, host, d)).toList();
  }

  /**
   * Adds the time phase. Its gate compares the clocks of all hosts, including those that accept
   * that they do not run a time service.
   */
  private void addTime(List<Phase> phases) {
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    for (Host host : planContext.hostsWith(Baseline.NAME)) {
      if (Baseline.settings(host).time() != BaselineSettings.Time.LEAVE) {
        work.put(host.name(), time(host));
      }
    }
    if (!work.isEmpty()) {
      Gate inStep = new ClocksAgree(List.copyOf(work.keySet()));
      phases.add(new Phase(Baseline.NAME, "Time", work).withGates(List.of(inStep)));
    }
  }

  private List<Resource> time(Host host) {
    return BaselineChecklist.CLOCK.isAcceptedBy(host) ? List.of() : chrony(host).resources();
  }

  Chrony chrony(Host host) {
    List<String> directives =
        new TimeServers(planContext.inventory(), host).directives(planContext);
    return new Chrony(planContext.facts(host), directives);
  }

  private List<Resource> selinux(Host host, boolean kept) {
    BaselineSettings.SeLinux wanted = Baseline.settings(host).selinux();
    return wanted == BaselineSettings.SeLinux.LEAVE || BaselineChecklist.SELINUX.isAcceptedBy(host)
        ? List.of()
        : List.of(new SeLinux(word(wanted), kept));
  }

  private List<Resource> firewall(Host host, boolean kept) {
    BaselineSettings.Firewall wanted = Baseline.settings(host).firewall();
    if (wanted == BaselineSettings.Firewall.OFF) {
      return kept ? List.of() : List.of(new ServiceDisabled("firewalld.service"));
    }
    boolean unknown =
        planContext.inventory().hosts().values().stream()
            .anyMatch(peer -> FirewallRules.isUnknown(planContext, peer));
    boolean opens = Baseline.opensFirewall(host) || Baseline.managesFirewalld(planContext, host);
    return !opens || unknown
        ? List.of()
        : List.of(new Firewall(FirewallRules.of(planContext, host), kept));
  }

  /** Without a running firewalld nothing changes, so there is nothing to verify. */
  private List<Gate> firewallGates(List<Host> hosts) {
    return reconnectGates(
        hosts.stream().filter(h -> planContext.facts(h).traits().isFirewalldRunning()).toList(),
        Firewall.GUARD);
  }

  private static List<Gate> reconnectGates(List<Host> hosts, String guard) {
    return hosts.stream().<Gate>map(h -> new ControllerCanReconnect(h.name(), guard)).toList();
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Configures chrony on one host: its service and, if it has time servers or clients, its
   * configuration. Names of the unit and files differ between Debian and the CentOS family.
   */
  static final class Chrony {
    private static final String MARK =
        "# Written by Groundwork; its next run undoes changes here.\n";
    private static final String KEPT = "# Edit the rest in chrony.conf.before-groundwork.\n";
    private static final Pattern CLOSES_PORT =
        Pattern.compile("(?im)^[ \t]*(port[ \t]|bindaddress[ \t]+(127\\.|::1))");
    private static final String DEBIAN = "/etc/chrony/chrony.conf";
    private static final String RED_HAT = "/etc/chrony.conf";
    private static final String CONF_D = "/etc/chrony/conf.d";
    private static final FactRequest.DirectoryLines TIMESYNCD =
        new FactRequest.DirectoryLines("/etc/systemd/timesyncd.conf.d", "NTP=");
    private static final List<FactRequest.FileLines> FORMER =
        List.of(
            new FactRequest.FileLines("/etc/systemd/timesyncd.conf", "NTP="),
            new FactRequest.FileLines("/etc/ntp.conf", "server"),
            new FactRequest.FileLines("/etc/ntpsec/ntp.conf", "server"));
    private static final String DEFAULTS =
        """
        driftfile /var/lib/chrony/drift
        # A clock that is off by more than a second is set at once, at the start only.
        makestep 1.0 3
        rtcsync
        leapsectz right/UTC
        logdir /var/log/chrony
        """;

    /** The first systemd that can run a command outside of the unit's sandbox. */
    private static final int SYSTEMD_PLUS = 231;

    private final Facts facts;
    private final List<String> directives;
    private final String unit;
    private final String conf;

    Chrony(Facts facts, List<String> directives) {
      boolean apt = facts.traits().packageManager().equals("apt");
      this.facts = facts;
      this.directives = directives;
      this.unit = apt ? "chrony.service" : "chronyd.service";
      this.conf = apt ? DEBIAN : RED_HAT;
    }

    static List<FactRequest<?>> requests() {
      List<FactRequest<?>> all =
          FactRequest.PathState.of(
              List.of(CONF_D, dropIn("chrony.service"), dropIn("chronyd.service")));
      all.add(TIMESYNCD);
      all.addAll(FORMER);
      for (String path : List.of(DEBIAN, RED_HAT)) {
        all.addAll(List.of(new PrivateFile(path), new PrivateFile(path + FileBackup.ENDING)));
      }
      return all;
    }

    /** Returns the path of the drop-in, which shows that the host has had time_servers. */
    private static String dropIn(String unit) {
      return "/etc/systemd/system/" + unit + ".d/10-groundwork.conf";
    }

    List<Resource> resources() {
      List<Resource> all = new ArrayList<>();
      String dropIn = dropIn(unit);
      if (directives.isEmpty() && !File.hasMark(present()) && !facts.exists(dropIn)) {
        all.add(new Service(unit, List.of(), "", ""));
        return all;
      }
      String dropIns = "/etc/systemd/system/" + unit + ".d";
      String record = RecordStore.started(unit);
      List<String> inputs = List.of(dropIn, conf);
      if (!directives.isEmpty()) {
        all.add(file(conf, settings()));
      } else if (File.hasMark(present())) {
        all.add(file(conf, original().orElse(present())));
      }
      all.add(new Directory(dropIns, "root", "root", "0755", false));
      all.add(file(dropIn, dropInText(inputs, record)));
      all.add(new Directory(record, "root", "root", "0700", false));
      all.add(new Service(unit, inputs, record, ""));
      return all;
    }

    /** Returns an edited file as the operator's. */
    List<Resource> keptByReset() {
      boolean isWritten = !directives.isEmpty() && File.hasMark(present());
      return isWritten && !compared(present()).equals(compared(settings()))
          ? List.of(file(conf, File.withoutMark(present()).replace(KEPT, "")))
          : List.of();
    }

    /** Omits comments, and the line that earlier releases did not write. */
    private static List<String> compared(String text) {
      return text.lines().filter(line -> !line.matches("|#.*|include " + CONF_D + ".*")).toList();
    }

    /** Returns the lines with the servers of timesyncd and ntpd, until chrony is installed. */
    List<String> formerServers() {
      var dropIns = facts.find(TIMESYNCD).stream().flatMap(each -> each.byPath().values().stream());
      return Stream.concat(dropIns, FORMER.stream().map(facts::answer))
          .flatMap(file -> file.optionalText().orElse("").lines())
          .filter(line -> !line.endsWith("=") && present().isEmpty())
          .toList();
    }

    /** Checks whether the present configuration has this server. */
    boolean asks(String server) {
      return present().contains("\nserver " + server + " ");
    }

    private String present() {
      return facts.text(new PrivateFile(conf)).orElse("");
    }

    private Optional<String> original() {
      return facts.text(new PrivateFile(conf + FileBackup.ENDING));
    }

    /**
     * Returns the directives, then the operator's file, or else defaults. The file's servers stay
     * on a host that is the origin of the cluster's time.
     */
    private String settings() {
      String own = MARK + String.join("\n", directives) + "\n";
      boolean hasServers = own.contains("\nserver ");
      boolean servesOwnClock = own.contains("\nlocal ");
      String found = present();
      boolean cannotInclude = servesOwnClock && CLOSES_PORT.matcher(original().orElse("")).find();
      if (File.hasMark(found) && (found.contains(KEPT) || cannotInclude)) {
        found = original().orElse("");
      }
      if (!found.isBlank() && !File.hasMark(found)) {
        if (own.contains("\nallow ")) {
          found = CLOSES_PORT.matcher(found).replaceAll("# $0");
        }
        if (hasServers && !servesOwnClock) {
          found = found.replaceAll("(?im)^[ \t]*(server|pool|sourcedir)[ \t]", "# $0");
        }
        return own + KEPT + found;
      }
      boolean willHaveBackup = present().isEmpty() || original().isPresent();
      if (servesOwnClock ? willHaveBackup : !hasServers) {
        // The distribution's servers are in the file of its package, which may not be there yet.
        return own + "include " + conf + FileBackup.ENDING + "\n";
      }
      Facts.FileFact more = facts.file(CONF_D);
      boolean includes = more != null && more.entries().stream().anyMatch(e -> e.endsWith(".conf"));
      return own + DEFAULTS + (includes ? "include " + CONF_D + "/*.conf\n" : "");
    }

    /**
     * Returns a drop-in that copies the configuration at each start. The copy runs outside of the
     * unit's sandbox, in which hardly any directory is writable.
     */
    private String dropInText(List<String> inputs, String record) {
      return MARK
          + "[Service]\n"
          + "# At every start: what the process is about to read, for the next run to compare.\n"
          + "ExecStartPre=-"
          + (facts.systemdVersion() >= SYSTEMD_PLUS ? "+" : "")
          + "/bin/cp --parents "
          + String.join(" ", inputs)
          + " "
          + record
          + "/\n";
    }

    private static File file(String path, String content) {
      return new File(path, content, "root", "root", "0644", false);
    }
  }
}
