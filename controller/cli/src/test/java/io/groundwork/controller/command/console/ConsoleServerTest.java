package io.groundwork.controller.command.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.report.InvalidInputException;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(20)
class ConsoleServerTest {
  private final AtomicInteger pages = new AtomicInteger();
  private final ConsoleServer server =
      new ConsoleServer(0, Runnable::run, () -> "figures " + pages.incrementAndGet());
  private final URI address = URI.create(server.address());

  @AfterEach
  void end() {
    server.close();
  }

  private String request(String line, String host) throws IOException {
    String text =
        (line + " HTTP/1.0\r\n" + (host == null ? "" : "Host: " + host + "\r\n") + "\r\n")
            .replace("TOKEN", address.getQuery())
            .replace("PORT", Integer.toString(address.getPort()));
    try (Socket socket = new Socket(address.getHost(), address.getPort())) {
      socket.getOutputStream().write(text.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1:PORT", "LocalHost:PORT"})
  void thePageIsServedAtItsAddressAndNeverStored(String host) throws IOException {
    assertThat(request("GET /?TOKEN", host))
        .startsWith("HTTP/1.1 200")
        .contains("no-store", "frame-ancestors 'none'")
        .endsWith("figures 1");
  }

  @ParameterizedTest
  @CsvSource({
    "GET /, 127.0.0.1:PORT, 403",
    "GET /?token=, 127.0.0.1:PORT, 403",
    "GET /?TOKEN0, 127.0.0.1:PORT, 403",
    "HEAD /favicon.ico, 127.0.0.1:PORT, 403",
    "GET /?TOKEN, shop.example.com:PORT, 403",
    "GET /?TOKEN, localhost.example.com:PORT, 403",
    "GET /?TOKEN, 127.0.0.1, 403",
    "GET /?TOKEN, , 403",
    "GET /other?TOKEN, 127.0.0.1:PORT, 404",
    "POST /?TOKEN, 127.0.0.1:PORT, 405"
  })
  void anyOtherRequestGetsNothingAndAsksNoCluster(String line, String host, int status)
      throws IOException {
    assertThat(request(line, host))
        .startsWith("HTTP/1.1 " + status)
        .doesNotContain(address.getQuery());
    assertThat(pages).hasValue(0);
  }

  @Test
  void eachConsoleHasItsOwnTokenOnLoopback() {
    try (ConsoleServer other = new ConsoleServer(0, Runnable::run, () -> "")) {
      assertThat(other.address())
          .matches("http://127\\.0\\.0\\.1:\\d+/\\?token=[0-9a-f]{32}")
          .doesNotContain(address.getQuery());
    }
  }

  @Test
  void aPortInUseIsRefused() {
    assertThatThrownBy(() -> new ConsoleServer(address.getPort(), Runnable::run, () -> ""))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("--port " + address.getPort() + " · cannot listen on 127.0.0.1");
  }
}
