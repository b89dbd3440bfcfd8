package io.groundwork.controller.engine.gate;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.diagnosis.Sign;
import io.groundwork.agent.diagnosis.Symptoms;
import io.groundwork.agent.diagnosis.Symptoms.Section;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.FormerMembers;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Takeover;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.diagnosis.FailureCause;
import io.groundwork.controller.diagnosis.PresentState;
import io.groundwork.controller.diagnosis.RecognizedCause;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.PhaseList.HostPhase;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Reason;
import io.groundwork.controller.report.SupportFiles;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Collects symptoms from nodes, once for each unit or path, and looks for known causes in them. The
 * report shows a shortened version at once; the support archive contains everything.
 */
final class Diagnostics {
  private static final int LAST_LINES = 30;
  private static final int DISK_MILLIS = 5000;

  /**
   * The maximum number of sections that are read. No diagnosis has this many, but a compromised
   * node could send any number.
   */
  private static final int MOST_SECTIONS = 50;

  private static final int MOST_LINE = 1000;

  private final RunContext context;
  private final DiagnosisRequests requests;
  private final PhaseList phaseList;
  private final Map<String, Symptoms> symptomsByTarget = new ConcurrentHashMap<>();
  private final Set<String> reportedTargets = ConcurrentHashMap.newKeySet();
  private final Set<String> known = ConcurrentHashMap.newKeySet();

  /**
   * @param phaseList the phases of the run, which show the files that a unit reads
   */
  Diagnostics(RunContext context, PhaseList phaseList) {
    this.context = context;
    this.requests = new DiagnosisRequests(context, phaseList);
    this.phaseList = phaseList;
  }

  /** Checks whether the node shows no symptoms of the service. */
  boolean isHealthy(Gate.Suspect service) {
    return symptoms(service.host(), requests.of(service)).isHealthy();
  }

  /**
   * Reports the symptoms of a service and returns the likely reason why a gate is closed.
   *
   * @param why the reason that the gate gives, which is searched for known causes, too
   */
  Reason diagnose(Gate.Suspect service, String why) {
    return diagnose(service.host(), requests.of(service), why);
  }

  /**
   * Reports the symptoms of a resource that failed and returns the likely reason.
   *
   * @param error the error message, which is searched for known causes, too
   */
  Reason diagnose(HostPhase hostPhase, Resource resource, String error) {
    return diagnose(hostPhase.host(), requests.of(hostPhase, resource), error);
  }

  private Reason diagnose(String host, DiagnosisRequest diagnosisRequest, String error) {
    Symptoms symptoms = reportOnce(host, diagnosisRequest);
    List<Sign> signs = new ArrayList<>(symptoms.signs());
    new ReturnedProcess(context).sign(host, diagnosisRequest.unit()).ifPresent(signs::add);
    return cause(host, diagnosisRequest, error, symptoms, signs)
        .map(cause -> reason(host, symptoms, cause))
        .orElseGet(() -> unknown(host, symptoms));
  }

  /** Reports the symptoms of a unit or a path, unless the run has done so already. */
  Symptoms reportOnce(String host, DiagnosisRequest diagnosisRequest) {
    Symptoms symptoms = symptoms(host, diagnosisRequest);
    if (reportedTargets.add(key(host, diagnosisRequest))) {
      report(host, diagnosisRequest, symptoms);
    }
    return symptoms;
  }

  private static Reason reason(String host, Symptoms symptoms, RecognizedCause cause) {
    String next = cause.nextOn(host);
    return new Reason(host, symptoms.state(), cause.name(), cause.meaning(), next, cause.line());
  }

  private Optional<RecognizedCause> cause(
      String host, DiagnosisRequest request, String error, Symptoms symptoms, List<Sign> signs) {
    Optional<RecognizedCause> logged =
        FailureCause.of(
            error,
            symptoms.logText(),
            new PresentState(
                query -> context.sessionPool().send(host, query),
                signs,
                request.paths(),
                requests.user(host, request.unit())));
    if ((symptoms.isHealthy() && logged.isEmpty())
        || logged.filter(FailureCause::isFullDisk).isPresent()) {
      return logged;
    }
    return new DamageSearch(context).cause(host, request.unit(), logged).or(() -> logged);
  }

  /**
   * Returns why a service has ended, unless that may pass by itself. The result is not cached,
   * because the final diagnosis may show something else.
   */
  Optional<RecognizedCause> lastingCause(Gate.Suspect service) {
    Symptoms symptoms = ask(service.host(), requests.of(service));
    Optional<RecognizedCause> logged = FailureCause.lasting(symptoms.logText(), symptoms.signs());
    return logged
        .filter(RecognizedCause::isPermanent)
        .or(() -> new DamageSearch(context).cause(service.host(), service.unit(), logged))
        .or(() -> logged);
  }

  /**
   * Names the full disk that holds the data of the service. Returns an empty string if there is
   * free space, or if the node does not answer.
   */
  String fullDisk(Gate.Suspect service) {
    List<String> directories = requests.directories(service);
    if (directories.isEmpty()) {
      return "";
    }
    NodeQuery.DiskUsage query = new NodeQuery.DiskUsage(directories, DISK_MILLIS);
    return context
        .sessionPool()
        .ask(service.host(), query)
        .map(Answer.Disks::disks)
        .orElse(List.of())
        .stream()
        .filter(disk -> disk.used() > 0 && disk.free() < PathFileSystem.FULL)
        .map(disk ->
            "the disk is full on "
                + service.host()
                + ": "
                + disk.directory()
                + ": "
                + PathFileSystem.megabytes(disk.free())
                + " free on "
                + disk.mountPoint())
        .findFirst()
        .orElse("");
  }

  /** Returns the known cause that the log of a service shows, and reports no symptoms. */
  Optional<Reason> knownCause(Gate.Suspect service) {
    DiagnosisRequest request = requests.of(service);
    Symptoms symptoms = symptoms(service.host(), request);
    return cause(service.host(), request, "", symptoms, symptoms.signs())
        .filter(cause -> !cause.name().isEmpty())
        .map(cause -> reason(service.host(), symptoms, cause));
  }

  /** Describes a failure for which the log has no error. */
  private Reason unknown(String host, Symptoms symptoms) {
    if (symptoms.lacksUnit() && !context.changeableHosts().contains(host)) {
      return new Reason(
          host,
          symptoms.state(),
          "",
          "the service is not installed on this host",
          "Run install without --limit.",
          "");
    }
    boolean hasNoSymptoms = symptoms.state().isEmpty() && symptoms.logText().isBlank();
    return symptoms.isHealthy() || hasNoSymptoms
        ? new Reason(host, symptoms.state(), "", "", "", "")
        : new Reason(
            host,
            symptoms.state(),
            "",
            "the log contains no known error message",
            "See the diagnosis.",
            "");
  }

  private Symptoms symptoms(String host, DiagnosisRequest diagnosisRequest) {
    return symptomsByTarget.computeIfAbsent(
        key(host, diagnosisRequest), key -> ask(host, diagnosisRequest));
  }

  private static String key(String host, DiagnosisRequest diagnosisRequest) {
    return host
        + " "
        + (diagnosisRequest.unit().isEmpty()
            ? String.join(" ", diagnosisRequest.paths())
            : diagnosisRequest.unit());
  }

  private Symptoms ask(String host, DiagnosisRequest diagnosisRequest) {
    String what = diagnosisRequest.unit().isEmpty() ? "the machine" : diagnosisRequest.unit();
    context.report(new Event.HostActivity(host, "diagnosing " + what));
    try {
      var session = context.sessionPool().session(host);
      if (known.add(host)) {
        context.report(
            SupportFiles.facts(host, session.gatherFacts(List.of(new FactRequest.FreeInodes()))));
      }
      return session.diagnose(diagnosisRequest);
    } catch (SessionException e) {
      return Symptoms.unavailable(e.what() + ": " + e.why());
    } catch (IllegalStateException e) {
      return Symptoms.unavailable("there is no connection to " + host);
    }
  }

  private void report(String host, DiagnosisRequest diagnosisRequest, Symptoms symptoms) {
    StringBuilder text = new StringBuilder();
    StringBuilder fullText = new StringBuilder();
    String name = diagnosisRequest.unit().isEmpty() ? "machine" : diagnosisRequest.unit();
    for (Section section : symptoms.sections().stream().limit(MOST_SECTIONS).toList()) {
      String path = path(section, diagnosisRequest);
      if (!path.isEmpty()) {
        context.report(
            new Event.SupportFile(host + "/files" + path, maskSecrets(host, path, section.text())));
      } else {
        text.append(formatSection(section.title(), end(section.text())));
        fullText.append(formatSection(section.title(), section.text()));
      }
    }
    context.report(new Event.Diagnosis(host, diagnosisRequest.unit(), text.toString()));
    context.report(
        new Event.SupportFile(host + "/" + name + ".txt", symptoms.state() + "\n" + fullText));
  }

  /**
   * Returns the content of a host's file as it may be shown to users. If the file belongs to this
   * run, its secrets are masked.
   */
  private String maskSecrets(String host, String path, String seen) {
    return phaseList.hostPhases(host).stream()
        .flatMap(hostPhase -> hostPhase.resources().stream())
        .filter(resource -> resource instanceof File file && file.path().equals(path))
        .findFirst()
        .map(resource -> ((File) resource).shown(seen))
        .orElse(seen);
  }

  /**
   * Returns the path of the requested file that the section contains, or an empty string if it
   * contains something else.
   */
  private static String path(Section section, DiagnosisRequest diagnosisRequest) {
    return diagnosisRequest.files().stream()
        .filter(file -> section.title().equals(DiagnosisRequest.FILE + file))
        .findFirst()
        .orElse("");
  }

  private static String formatSection(String title, String text) {
    return title + ":\n  " + text.strip().replace("\n", "\n  ") + "\n";
  }

  private static String end(String text) {
    List<String> lines = text.lines().toList();
    return lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()).stream()
        .map(line -> line.length() <= MOST_LINE ? line : line.substring(0, MOST_LINE) + "...")
        .collect(Collectors.joining("\n"));
  }

  /**
   * Recognizes a former process that runs again beside the service which has taken its place. The
   * service then logs errors about ports, locks or permissions, and none of them is the cause.
   */
  private record ReturnedProcess(RunContext context) {
    private static final int SEARCH_MILLIS = 20_000;

    /**
     * Reports such a process, and returns it as a sign.
     *
     * @param unit that has failed; empty if none is concerned
     */
    Optional<Sign> sign(String host, String unit) {
      Optional<Sign> sign =
          find(host, unit)
              .map(process ->
                  new Sign(
                      Sign.Kind.FORMER_PROCESS,
                      Takeover.runsAgain(process),
                      Map.of("pid", String.valueOf(process.pid()))));
      sign.ifPresent(found -> context.note(host, "", found.line()));
      return sign;
    }

    private Optional<FormerProcess> find(String host, String unit) {
      List<TakeoverTarget> targets = targets(host, unit);
      if (targets.isEmpty()) {
        return Optional.empty();
      }
      FormerMembers.Query query = new FormerMembers.Query(targets, SEARCH_MILLIS);
      return context
          .sessionPool()
          .ask(host, query)
          .map(FormerMembers::members)
          .orElse(List.of())
          .stream()
          .filter(member ->
              member.stage() == FormerMember.Stage.BEGUN
                  || member.stage() == FormerMember.Stage.TAKEN_OVER)
          .findFirst()
          .map(FormerMember::process);
    }

    private List<TakeoverTarget> targets(String name, String unit) {
      Inventory inventory = context.runInputs().inventory();
      Host host = inventory.hosts().get(name);
      return host == null
          ? List.of()
          : context.components(host).stream()
              .flatMap(component -> component.requirements(inventory, host).takeovers().stream())
              .filter(target -> target.unit().equals(unit))
              .toList();
    }
  }
}
