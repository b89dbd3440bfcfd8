package io.groundwork.agent.query.handler;

import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads and changes the members of etcd, with the etcdctl in the pod of this machine's member.
 *
 * @param node the name of this machine in the cluster
 */
record EtcdCommands(CommandRunner commands, String node, Duration limit) {
  private static final String PKI = "/etc/kubernetes/pki/etcd/";

  /** Id, state, name, URLs for peers, URLs for clients, and whether it is a learner. */
  private static final Pattern MEMBER =
      Pattern.compile("(?m)^([0-9a-f]+), \\w+, (\\S*), (\\S+), ([^\\s,]*)\\S*, (true|false)$");

  /** A member that has never started has neither a name nor a URL for clients. */
  private record Member(
      String id, String name, String peerUrl, String clientUrl, boolean isLearner) {
    boolean isOf(String node, String address) {
      return name.isEmpty()
          ? peerUrl.contains("//" + address + ":") || peerUrl.contains("[" + address + "]")
          : name.equals(node);
    }

    boolean votes() {
      return !isLearner && !clientUrl.isEmpty();
    }

    String describe() {
      return name.isEmpty() ? id + " at " + peerUrl : name;
    }
  }

  Answer without(String name, String address) throws IOException {
    List<Member> others = members().stream().filter(each -> !each.isOf(name, address)).toList();
    return checkQuorum(others, healthy(others));
  }

  Answer remove(String name, String address) throws IOException {
    List<Member> all = members();
    Member former = all.stream().filter(each -> each.isOf(name, address)).findFirst().orElse(null);
    if (former == null) {
      return new Answer.Text("etcd does not list " + name);
    }
    List<Member> healthy = healthy(all);
    if (healthy.contains(former)) {
      return new Answer.Failure(
          "the member "
              + name
              + " still answers at "
              + former.clientUrl()
              + "; switch that machine off first",
          false);
    }
    Answer quorum =
        checkQuorum(all.stream().filter(each -> !each.equals(former)).toList(), healthy);
    if (quorum instanceof Answer.Failure) {
      return quorum;
    }
    run("member", "remove", former.id());
    return new Answer.Text("member " + former.id() + " removed");
  }

  Answer shrink(String name, String address) throws IOException {
    List<Member> all = members();
    List<Member> others = all.stream().filter(each -> !each.isOf(name, address)).toList();
    if (!Quorum.of(others).isMajority(healthy(others).size())) {
      return new Answer.Failure("no healthy majority among " + describe(others), false);
    }
    for (Member each : all) {
      if (each.isOf(name, address)) {
        run("member", "remove", each.id());
      }
    }
    return new Answer.Text("etcd goes on with " + describe(others));
  }

  /** A majority is not enough, because kubeadm joins only an etcd whose members all answer. */
  private static Answer checkQuorum(List<Member> others, List<Member> healthy) {
    if (others.size() < 2) {
      return new Answer.Failure(
          "etcd has fewer than two other members, which are no majority", true);
    }
    List<Member> ill = others.stream().filter(each -> !healthy.contains(each)).toList();
    return ill.isEmpty()
        ? new Answer.Text(describe(others) + " vote and are healthy")
        : new Answer.Failure(
            "members of etcd that are unhealthy or do not vote: " + describe(ill), false);
  }

  private static String describe(List<Member> members) {
    return members.stream().map(Member::describe).sorted().collect(Collectors.joining(", "));
  }

  private List<Member> members() throws IOException {
    String output = run("member", "list");
    List<Member> members =
        MEMBER
            .matcher(output)
            .results()
            .map(row ->
                new Member(
                    row.group(1),
                    row.group(2),
                    row.group(3),
                    row.group(4),
                    row.group(5).equals("true")))
            .toList();
    if (members.isEmpty()) {
      throw new IOException("etcdctl lists no members: " + Kubectl.problem(output));
    }
    return members;
  }

  /** etcdctl fails if one of the members is unhealthy, and still has a line for each. */
  private List<Member> healthy(List<Member> members) throws IOException {
    List<Member> voters = members.stream().filter(Member::votes).toList();
    if (voters.isEmpty()) {
      return voters;
    }
    String urls = voters.stream().map(Member::clientUrl).collect(Collectors.joining(","));
    String output = etcdctl(urls, "endpoint", "health").output();
    if (!output.contains("healthy: ")) {
      throw new IOException(Kubectl.problem(output));
    }
    return voters.stream()
        .filter(each -> output.contains(each.clientUrl() + " is healthy"))
        .toList();
  }

  /** Sends a command to this machine's member, and returns the output. */
  String run(String... arguments) throws IOException {
    CommandResult result = etcdctl("https://127.0.0.1:2379", arguments);
    if (!result.ok()) {
      throw new IOException(Kubectl.problem(result.output()));
    }
    return result.output();
  }

  private CommandResult etcdctl(String endpoints, String... arguments) throws IOException {
    List<String> argv =
        new ArrayList<>(
            Kubectl.command(
                "exec",
                "etcd-" + node,
                "--namespace=kube-system",
                "--",
                "etcdctl",
                "--endpoints=" + endpoints,
                "--cacert=" + PKI + "ca.crt",
                "--cert=" + PKI + "healthcheck-client.crt",
                "--key=" + PKI + "healthcheck-client.key"));
    argv.addAll(List.of(arguments));
    return commands.run(limit, argv);
  }
}
