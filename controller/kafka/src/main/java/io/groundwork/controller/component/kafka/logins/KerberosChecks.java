package io.groundwork.controller.component.kafka.logins;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.jdk.JavaVersionCheck;
import io.groundwork.controller.component.kafka.cluster.ListenerSettings.ClientLogin;
import io.groundwork.controller.component.security.KerberosSettings;
import io.groundwork.controller.component.security.SecurityChecklist;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Compares a broker's clock and keys with those of the KDC. */
public record KerberosChecks(BrokerLogins logins) {

  static final int KDC_MILLIS = 20_000;

  private static final int CLOCK_MILLIS = 6000;

  /** What Kerberos allows by default, and a share of it that is worth a warning. */
  static final int MOST_SECONDS = 300;

  private static final int NOTABLE_SECONDS = 60;

  /** Checks them before the first change. A KDC that is away is no error: brokers need none. */
  void preflight(NodeQueries nodeQueries, Findings findings) {
    if (!logins.has(ClientLogin.KERBEROS)) {
      return;
    }
    Host host = logins.broker().host();
    HostCheck check = new HostCheck(findings, host.name(), SecurityChecklist.KERBEROS);
    JavaVersionCheck.module(
        check, logins.planContext(), host, "jdk.security.jgss", "Kerberos needs it");
    JavaVersionCheck.module(
        check, logins.planContext(), host, "jdk.security.auth", "Kerberos needs it");
    long ahead;
    try {
      ahead = secondsAhead(nodeQueries);
    } catch (IOException e) {
      check.warning(
          String.valueOf(e.getMessage()),
          "the broker starts without it, but its clock and keytab could not be checked",
          "Check components.security.kerberos.kdcs, if clients cannot log in.");
      return;
    }
    String seen =
        "the clock is "
            + Math.abs(ahead)
            + " s "
            + (ahead < 0 ? "behind" : "ahead of")
            + " the KDC's";
    String why = "Kerberos refuses logins from " + MOST_SECONDS + " s on";
    String action = "Let both get their time from the same source.";
    if (Math.abs(ahead) >= MOST_SECONDS) {
      var _ =
          AcceptedLimitations.reportLimitation(
              findings, host, SecurityChecklist.KERBEROS, seen, why, action);
      return;
    } else if (Math.abs(ahead) >= NOTABLE_SECONDS) {
      check.warning(seen, why, action);
    }
    logins.listeners(ClientLogin.KERBEROS).stream()
        .map(logins.realm()::key)
        .distinct()
        .forEach(key -> checkKey(key, nodeQueries, check));
  }

  private void checkKey(LoginQuery.ServiceKey key, NodeQueries nodeQueries, HostCheck check) {
    Verdict verdict = key(key, nodeQueries);
    if (verdict instanceof Verdict.Pass) {
      check.pass("the KDC accepts the key of " + key.principal());
    } else if (verdict instanceof Verdict.Never) {
      var _ =
          AcceptedLimitations.reportLimitation(
              check.findings(),
              logins.broker().host(),
              SecurityChecklist.KERBEROS,
              "the KDC has another key for " + key.principal() + ": " + verdict.why(),
              "the broker could not read the tickets of its clients",
              "Export the key again into " + logins.realm().keytab() + ".");
    } else {
      check.warning(
          "the key of " + key.principal() + " could not be checked: " + verdict.why(),
          "the KDC lacks this principal, knows it only as a service, as Active Directory may, or issues no first ticket for the types of its keys",
          "Check that a client gets a ticket with AES for it: kvno "
              + key.principal()
              + "; klist -e");
    }
  }

  Verdict key(LoginQuery.ServiceKey key, NodeQueries nodeQueries) {
    return Verdict.ofText(
        nodeQueries.ask(logins.broker().name(), new LoginQuery.KeyAccepted(key, KDC_MILLIS)));
  }

  /**
   * Compares the clock with that of the first KDC that answers.
   *
   * @throws IOException if none does
   */
  long secondsAhead(NodeQueries nodeQueries) throws IOException {
    KerberosSettings settings = logins.realm().settings();
    List<String> failures = new ArrayList<>();
    for (String each : settings.kdcs()) {
      ServiceAddress kdc = KerberosRealm.kdc(each).orElseThrow();
      QueryResult<Answer.Numeric> seconds =
          nodeQueries.ask(
              logins.broker().name(),
              new LoginQuery.KdcClock(kdc.host(), kdc.port(), settings.realm(), CLOCK_MILLIS));
      if (seconds.isAnswered()) {
        return seconds.answer().value();
      }
      failures.add(seconds.why());
    }
    throw new IOException("no KDC answers: " + String.join("; ", failures));
  }
}
