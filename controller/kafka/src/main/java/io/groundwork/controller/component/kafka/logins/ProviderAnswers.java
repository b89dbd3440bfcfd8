package io.groundwork.controller.component.kafka.logins;

import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.jdk.JavaVersionCheck;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.ListenerSettings.ClientLogin;
import io.groundwork.controller.component.security.SecurityChecklist;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.KeyAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Passes when a broker's host gets the keys of the OAuth provider. A broker would start without
 * them, but no planned restart should rely on keys that cannot be renewed.
 */
public record ProviderAnswers(BrokerLogins logins) implements Gate {

  /** Status asks, too, so not every host does. The others have their gate before they stop. */
  private static final int ASKED_FIRST = 3;

  private static final int FILE_MILLIS = 5000;

  /** Returns the gate before a broker stops; none if it has no need, or the host accepts that. */
  public static List<Gate> before(PlanContext planContext, Broker broker) {
    BrokerLogins logins = new BrokerLogins(planContext, broker);
    return logins.has(ClientLogin.OAUTH)
            && !SecurityChecklist.OAUTH_PROVIDER.isAcceptedBy(broker.host())
        ? List.of(new ProviderAnswers(logins))
        : List.of();
  }

  /** Refuses restarts before the first change. It names only the first host, to save the waits. */
  public static List<Finding> risks(
      PlanContext planContext, List<Broker> restarting, NodeQueries nodeQueries) {
    if (planContext.inventory().keys() == KeyAccess.NONE) {
      return List.of(); // A viewer may not let a host fetch pages.
    }
    Findings findings = new Findings();
    for (Broker broker : restarting.stream().limit(ASKED_FIRST).toList()) {
      if (findings.all().isEmpty() && StartedLogins.of(planContext, broker.host()).hasOAuth()) {
        before(planContext, broker).stream()
            .map(gate -> gate.check(nodeQueries))
            .filter(verdict -> !(verdict instanceof Verdict.Pass))
            .forEach(verdict -> refuse(findings, broker.host(), verdict.why()));
      }
    }
    return findings.all();
  }

  /**
   * Checks the provider before a change. A broker that has never had it needs its keys, unless it
   * joins brokers with keys, as after a rebuild.
   */
  static void preflight(BrokerLogins logins, NodeQueries nodeQueries, Findings findings) {
    PlanContext planContext = logins.planContext();
    Host host = logins.broker().host();
    if (!logins.has(ClientLogin.OAUTH)) {
      return;
    }
    HostCheck check = new HostCheck(findings, host.name(), SecurityChecklist.OAUTH_PROVIDER);
    Verdict verdict = new ProviderAnswers(logins).check(nodeQueries);
    if (StartedLogins.of(planContext, host).hasOAuth()) {
      if (!(verdict instanceof Verdict.Pass)) {
        new ProviderAnswers(logins).reportForStarted(verdict.why(), nodeQueries, check);
      }
      return;
    }
    boolean joins =
        !logins.broker().process().isListening()
            && planContext.hostsWith(Broker.NAME).stream()
                .anyMatch(other -> StartedLogins.of(planContext, other).hasOAuth());
    if (verdict instanceof Verdict.Pass pass) {
      check.pass(pass.proof());
      if (new ProviderAnswers(logins).checkIssuer(nodeQueries) instanceof Verdict.Never other) {
        check.error(
            other.why(),
            "brokers would refuse every token",
            "Set components.security.oauth.token_issuer to that issuer.");
      }
    } else if (joins) {
      check.warning(
          verdict.why(), "this broker refuses tokens until it gets them", "Check the provider.");
    } else {
      refuse(findings, host, verdict.why());
    }
  }

  /** Tells an outage, which stops no change, from a CA file that would cut off the provider. */
  private void reportForStarted(String seen, NodeQueries nodeQueries, HostCheck check) {
    if (answersWithInstalledAuthority(nodeQueries)) {
      var _ =
          AcceptedLimitations.reportLimitation(
              check.findings(),
              logins.broker().host(),
              SecurityChecklist.OAUTH_PROVIDER,
              seen,
              "the installed CA file works; with the inventory's, the broker would refuse all tokens once the provider changes its keys",
              "Keep the provider's present CA in components.security.oauth.authority, beside any new one.");
    } else {
      check.warning(
          seen,
          "the broker has only the keys that it has stored, and no real token can be tried",
          "Check the provider and components.security.oauth. Then run 'groundwork verify'.");
    }
  }

  private boolean answersWithInstalledAuthority(NodeQueries nodeQueries) {
    String wanted = logins.provider().authority();
    return nodeQueries
        .ask(host(), new NodeQuery.ConfigurationText(BrokerLogins.AUTHORITY, FILE_MILLIS))
        .matches(file ->
            (wanted == null || !file.text().equals(BrokerLogins.authorityFile(wanted)))
                && findKeys(new LoginQuery.ProviderTrust(file.text(), null), nodeQueries)
                    instanceof Verdict.Pass);
  }

  private static void refuse(Findings findings, Host host, String seen) {
    var _ =
        AcceptedLimitations.reportLimitation(
            findings,
            host,
            SecurityChecklist.OAUTH_PROVIDER,
            seen,
            "a broker that starts now has only the keys that it has stored, if any",
            "Check the provider and components.security.oauth, and run the command again.");
  }

  @Override
  public String name() {
    return "OAuth provider answers";
  }

  @Override
  public String component() {
    return Broker.NAME;
  }

  @Override
  public String host() {
    return logins.broker().name();
  }

  @Override
  public Duration timeout() {
    return Duration.ofSeconds(20);
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return findKeys(trust(), nodeQueries);
  }

  private Verdict findKeys(LoginQuery.ProviderTrust trust, NodeQueries nodeQueries) {
    try {
      String keys = logins.provider().findKeys(trust, page -> nodeQueries.send(host(), page));
      return new Verdict.Pass("keys at " + keys);
    } catch (IOException e) {
      return new Verdict.NotYet("no keys from the OAuth provider: " + e.getMessage());
    }
  }

  /** Passes unless the provider announces access tokens whose issuer the brokers refuse. */
  Verdict checkIssuer(NodeQueries nodeQueries) {
    try {
      String issuer =
          logins.provider().tokenIssuer(trust(), page -> nodeQueries.send(host(), page));
      return issuer.equals(logins.provider().settings().requiredIssuer())
          ? new Verdict.Pass(issuer)
          : new Verdict.Never(
              "the provider's access tokens have the issuer "
                  + issuer
                  + ", but token_issuer is not set");
    } catch (IOException e) {
      return new Verdict.NotYet(String.valueOf(e.getMessage()));
    }
  }

  LoginQuery.ProviderTrust trust() {
    HostJdk jdk = JavaVersionCheck.jdkOrNull(logins.planContext(), logins.broker().host());
    return logins.provider().trust(jdk == null ? null : jdk.home());
  }
}
