package io.groundwork.controller.command.remove;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.members.MemberReader;
import io.groundwork.controller.engine.members.NextCommand;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.controller.session.HostReachability;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks that a machine is gone, as far as other hosts can tell: its sshd does not answer, its
 * address does not answer the other members, its clusters have noticed its absence, and no data is
 * lost with it. Whether the machine will come back, only its owner knows.
 *
 * @param context the run context of the other hosts
 * @param host the host that is gone, with its ids
 * @param planContext the plan context of the other hosts
 * @param recoveries how its clusters can recover or remove it
 */
public record HostGoneCheck(
    RunContext context, Host host, PlanContext planContext, List<MemberRecovery> recoveries) {

  /**
   * Refuses a host if its sshd, or another machine at its address, answers.
   *
   * @throws RunAbortedException if it answers
   */
  static void requireSilent(RunContext context, HostReachability hostReachability, Host host) {
    context.report(new Event.HostActivity(host.name(), "checking whether it answers"));
    hostReachability
        .of(host)
        .ifPresent(seen -> {
          throw context.refuse(
              host.name(),
              "cannot be removed with --gone",
              seen,
              "Nothing was changed. Remove the host without --gone, which moves its data"
                  + " first. If it is permanently broken, power it off. If another machine"
                  + " uses its address, change the address of that machine.");
        });
  }

  /**
   * Runs all checks once.
   *
   * @param done what has been changed so far, for the error message
   * @throws RunAbortedException if a gate is closed; the reason has been reported
   */
  void requireGone(String done) {
    pass(
        silent(),
        done,
        "If the machine is running, remove it without --gone, or power it off first.");
    try {
      pass(parting(), done, "Fix this, then run the command again.");
    } catch (RunAbortedException e) {
      context.report(
          NextCommand.repairsBesides(new MemberReader(context, planContext).all(), host.name()));
      throw e;
    }
  }

  private void pass(List<Gate> gates, String done, String next) {
    Map<Gate, String> closed = new GateRunner(context).findClosedGates(gates);
    if (!closed.isEmpty()) {
      String why = closed.values().stream().distinct().collect(Collectors.joining("; "));
      throw context.refuse(host.name(), "cannot be removed with --gone", why, done + " " + next);
    }
  }

  private List<Gate> parting() {
    return recoveries.stream()
        .flatMap(memberRecovery -> memberRecovery.removalGates().stream())
        .toList();
  }

  /** Returns the gates that pass if no other member gets an answer from the machine. */
  public List<Gate> silent() {
    String component =
        HostRemoval.clustered(context.runInputs()).stream()
            .filter(host::has)
            .sorted()
            .findFirst()
            .orElse("hosts");
    return planContext.facts().keySet().stream()
        .filter(this::isMember)
        .<Gate>map(asker -> new HostUnreachableGate(component, asker, host, ports()))
        .toList();
  }

  private boolean isMember(String name) {
    Host other = planContext.inventory().hosts().get(name);
    return other != null
        && HostRemoval.clustered(context.runInputs()).stream().anyMatch(other::has);
  }

  /** Returns the TCP ports on which other hosts could reach its cluster services and its sshd. */
  private Set<Integer> ports() {
    Set<Integer> ports = new TreeSet<>();
    if (host.ssh().address() == null) {
      ports.add(host.ssh().portOrDefault());
    }
    for (Component component : context.components(host)) {
      if (HostRemoval.clustered(context.runInputs()).contains(component.schema().name())) {
        component.requirements(planContext.inventory(), host).ports().stream()
            .filter(requiredPort -> requiredPort.protocol().equals("tcp"))
            .forEach(requiredPort -> ports.add(requiredPort.first()));
      }
    }
    return ports;
  }

  /**
   * Passes when a machine's address does not answer another host. A refused connection counts as an
   * answer, because a machine that is off does not refuse. The query runs on another member,
   * because the controller may be cut off by a network failure.
   *
   * @param asker the host that connects
   * @param ports the ports of the machine's services and its sshd
   */
  record HostUnreachableGate(String component, String asker, Host gone, Set<Integer> ports)
      implements Gate {
    private static final int CONNECT_MILLIS = 1500;

    @Override
    public String name() {
      return gone.name() + " is silent";
    }

    @Override
    public String host() {
      return asker;
    }

    @Override
    public Duration timeout() {
      return Duration.ZERO;
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      for (int port : ports) {
        QueryResult<Answer.Text> answer =
            nodeQueries.ask(asker, new NodeQuery.Connect(gone.address(), port, CONNECT_MILLIS));
        String place = IpAddresses.endpoint(gone.address(), port);
        if (answer.isAnswered()) {
          return new Verdict.Never(place + " accepts connections: the machine is still running");
        }
        if (!answer.error().isSilence()) {
          return new Verdict.Never(
              answer.error() == SystemError.REFUSED
                  ? place + " refuses connections: a machine is running at this address"
                  : "cannot determine whether it answers: " + answer.why());
        }
      }
      return new Verdict.Pass(
          "none of the ports " + new TreeSet<>(ports) + " of " + gone.address() + " answers");
    }
  }
}
