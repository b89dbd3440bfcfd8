package io.groundwork.controller.report.page;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** A tab of Debian's firefox-esr, driven by WebDriver BiDi. */
public final class FirefoxTab extends OpenPage implements AutoCloseable {
  private static final Pattern LISTENING = Pattern.compile("listening on (ws://\\S+)\n");

  /** Without names and proxies, Firefox cannot call its maker's services. */
  private static final String PREFERENCES =
      """
      user_pref("network.dns.disabled", true);
      user_pref("network.trr.mode", 5);
      user_pref("network.proxy.type", 0);
      """;

  private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
  private final List<String> console = new ArrayList<>();
  private final Process process;
  private final WebSocket socket;
  private final String context;
  private int lastId;

  /** Starts the browser with an empty tab. */
  public FirefoxTab(Path work) throws IOException, InterruptedException {
    Path profile = Files.createTempDirectory(work, "firefox");
    Files.writeString(profile.resolve("user.js"), PREFERENCES);
    Path log = profile.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(
            "firefox-esr",
            "--headless",
            "--profile",
            profile.toString(),
            "--remote-debugging-port=0");
    builder.environment().put("HOME", profile.toString());
    builder.environment().put("MOZ_DISABLE_NONLOCAL_CONNECTIONS", "1");
    process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      socket =
          HttpClient.newHttpClient()
              .newWebSocketBuilder()
              .buildAsync(address(log), new MessageListener())
              .join();
      send("session.new", Map.of("capabilities", Map.of()));
      context = send("browsingContext.create", Map.of("type", "tab")).get("context").asString("");
      send(
          "session.subscribe",
          Map.of("events", List.of("log.entryAdded"), "contexts", List.of(context)));
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private URI address(Path log) throws IOException, InterruptedException {
    Instant end = Instant.now().plus(LOADING);
    while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS) && Instant.now().isBefore(end)) {
      Matcher listening = LISTENING.matcher(Files.readString(log));
      if (listening.find()) {
        return URI.create(listening.group(1) + "/session");
      }
    }
    throw new IOException("Firefox does not listen\n" + Files.readString(log));
  }

  /** Loads a page, and waits until its script has run. */
  public void open(String address) {
    send(
        "browsingContext.navigate", Map.of("context", context, "url", address, "wait", "complete"));
  }

  @Override
  public String evaluate(String script) {
    JsonNode answer =
        send(
            "script.evaluate",
            Map.of(
                "expression", script, "target", Map.of("context", context), "awaitPromise", false));
    if (answer.has("exceptionDetails")) {
      throw new AssertionError(script + " failed: " + answer);
    }
    return answer.at("/result/value").asString("");
  }

  @Override
  void pressTab() {
    press("\uE004");
  }

  @Override
  public void pressEnter() {
    press("\uE006");
  }

  private void press(String key) {
    var strokes =
        List.of(Map.of("type", "keyDown", "value", key), Map.of("type", "keyUp", "value", key));
    var keyboard = Map.of("type", "key", "id", "keyboard", "actions", strokes);
    send("input.performActions", Map.of("context", context, "actions", List.of(keyboard)));
  }

  /** Returns the errors of scripts, and the resources that were blocked. */
  public List<String> console() {
    return List.copyOf(console);
  }

  private JsonNode send(String method, Map<String, Object> parameters) {
    try {
      var command = Map.of("id", ++lastId, "method", method, "params", parameters);
      socket.sendText(JSON.writeValueAsString(command), true).join();
      while (true) {
        String text = messages.poll(LOADING.toSeconds(), TimeUnit.SECONDS);
        JsonNode message = JSON.readTree(Objects.requireNonNull(text, "no answer to " + method));
        if (message.has("error")) {
          throw new IOException(text);
        }
        if (message.path("id").asInt() == lastId) {
          return message.get("result");
        }
        console.add(message.at("/params/text").asString(""));
      }
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(method + " failed", e);
    }
  }

  @Override
  public void close() {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  private final class MessageListener implements WebSocket.Listener {
    private final StringBuilder message = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
      message.append(part);
      if (isLast) {
        messages.add(message.toString());
        message.setLength(0);
      }
      return WebSocket.Listener.super.onText(from, part, isLast);
    }
  }
}
