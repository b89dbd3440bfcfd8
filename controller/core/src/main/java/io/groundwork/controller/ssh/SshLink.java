package io.groundwork.controller.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** A byte stream to an sshd: a TCP connection, a tunnel through a bastion, or a ProxyCommand. */
interface SshLink {

  void open() throws IOException;

  InputStream in() throws IOException;

  OutputStream out() throws IOException;

  /** Ends the link at once. Any thread may call it at any time; threads that wait for it fail. */
  void cut();

  /** Explains why the link ended before the sshd had sent its banner. */
  default IOException endedEarly() {
    return new Dropped("the connection was closed before the SSH banner");
  }

  /** Thrown if an sshd drops a connection, as it does when too many clients log in at once. */
  final class Dropped extends IOException {
    private static final long serialVersionUID = 1L;

    Dropped(String message) {
      super(message);
    }
  }
}
