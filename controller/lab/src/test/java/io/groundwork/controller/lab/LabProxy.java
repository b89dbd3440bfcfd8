package io.groundwork.controller.lab;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Debian's tinyproxy with a login. It forwards only to the lab's gateway, which is this machine.
 */
public final class LabProxy implements AutoCloseable {
  public static final String PASSWORD = "door4711secret";

  /** A name of the gateway that only the proxy knows. */
  public static final String HIDDEN_NAME = "outside.test";

  private static final String START =
      """
      cd $0
      apt-get -qq download tinyproxy-bin
      dpkg -x tinyproxy-bin_*.deb .
      printf '%s\\n' $1 $4 >allowed
      printf '%s\\n' "Listen $1" "Port $2" "BasicAuth ops $3" 'LogLevel Info' 'Timeout 60' \
        'Filter "allowed"' 'FilterDefaultDeny Yes' >settings
      echo $1 $4 >hosts
      exec unshare -m sh -c 'mount --bind hosts /etc/hosts && exec usr/bin/tinyproxy -d -c settings'
      """;

  private final RunningCommand process;
  private final String url;

  public LabProxy(String gateway, Path folder) throws IOException, InterruptedException {
    String port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName(gateway))) {
      port = Integer.toString(free.getLocalPort());
    }
    url = "http://ops:" + PASSWORD + "@" + gateway + ":" + port;
    process =
        RunningCommand.start(
            Map.of(),
            List.of(
                "bash", "-euc", START, folder.toString(), gateway, port, PASSWORD, HIDDEN_NAME));
    process.awaitOutput(Pattern.compile("Accepting connections"));
  }

  public String url() {
    return url;
  }

  public String log() {
    return process.outputSoFar();
  }

  @Override
  public void close() {
    process.kill();
    process.await(Duration.ofMinutes(1));
  }
}
