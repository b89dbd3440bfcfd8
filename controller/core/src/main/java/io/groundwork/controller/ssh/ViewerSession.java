package io.groundwork.controller.ssh;

import io.groundwork.agent.resource.viewers.ViewerAccount;
import io.groundwork.agent.resource.viewers.ViewerFiles;
import io.groundwork.agent.wire.Preamble;
import io.groundwork.controller.runtime.BuildVersion;
import io.groundwork.controller.session.AgentChannel;
import io.groundwork.controller.session.AgentSession;
import io.groundwork.controller.session.Session;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Opens the session of a viewer. The host starts its own agent, whatever command is sent. */
final class ViewerSession {
  private static final String INSTALL = "Have an operator run 'groundwork install'.";

  private ViewerSession() {}

  static boolean isViewer(Host host) {
    return ViewerAccount.NAME.equals(host.ssh().user());
  }

  /** Replaces the advice for a refused login, which is about the operator's settings. */
  static SessionException explained(SessionException failure) {
    return failure.isRefusedLogin()
        ? failure.withNextStep(
            "Have an operator add the public key to components.viewers.keys, and run 'groundwork install'. If sshd has AllowUsers or AllowGroups, it needs "
                + ViewerAccount.NAME
                + " there. A bastion needs the key, too: docs/guides/viewers.md.")
        : failure;
  }

  @SuppressWarnings("try") // The deadline only has to be open.
  static Session open(SshConnection connection, Duration limit) throws IOException {
    String host = connection.sshTarget().host();
    RootProcess process;
    try (ConnectionDeadline ignored = new ConnectionDeadline(limit, connection::forceClose)) {
      process =
          RootProcess.start(connection, RootAccess.root("root", false), null, List.of("true"));
      var _ = await(process, ViewerFiles.GREETING);
      String release = process.line();
      if (!release.equals(BuildVersion.number())) {
        throw new SessionException(
            host,
            "another release of Groundwork",
            "viewers of this host need " + release + ", and this is " + BuildVersion.number(),
            "Use Groundwork " + release + " here, or have an operator run install with this one.");
      }
      if (await(process, Preamble.TEXT, ViewerFiles.BUSY).equals(ViewerFiles.BUSY)) {
        throw new SessionException(
            host,
            "too many sessions",
            "this viewer's key has " + ViewerFiles.SESSIONS + " open already",
            "End a console or 'status --watch', or give each viewer a key of its own.");
      }
    }
    return AgentSession.open(
        host,
        new AgentChannel(process.out(), process.in(), process.err(), connection),
        ViewerFiles.OPTION,
        digest -> {
          throw new IOException("a viewer has no archives");
        },
        () -> {
          throw new SessionException(
              host, "the probe is missing", "a viewer cannot upload it", INSTALL);
        },
        () -> 0);
  }

  private static String await(RootProcess process, String... marks) throws IOException {
    try {
      return process.awaitMarker(marks);
    } catch (SessionException e) {
      throw e.withNextStep(INSTALL);
    }
  }
}
