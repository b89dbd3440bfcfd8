package io.groundwork.controller.report.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/** A tab of Chromium that stays open, driven by the DevTools protocol over a pipe. */
public final class BrowserTab extends OpenPage implements AutoCloseable {

  /** Chromium reads commands from descriptor 3, and answers on 4. */
  private static final String PIPES = "exec \"$@\" 3<&0 4>&1 </dev/null >&2";

  private final Process process;
  private final Path log;
  private final List<String> requests = new ArrayList<>();
  private String session = "";
  private int lastId;

  /** Starts the browser with an empty tab. */
  public BrowserTab(Path work) throws IOException {
    List<String> command = new ArrayList<>(List.of("bash", "-c", PIPES, "bash"));
    command.addAll(HeadlessBrowser.command(work, "--remote-debugging-pipe", "--no-startup-window"));
    log = work.resolve("chromium.err");
    process = new ProcessBuilder(command).redirectError(log.toFile()).start();
    String tab =
        send("Target.createTarget", Map.of("url", "about:blank")).get("targetId").asString("");
    session =
        send("Target.attachToTarget", Map.of("targetId", tab, "flatten", true))
            .get("sessionId")
            .asString("");
    send("Network.enable", Map.of());
    resize(1280);
  }

  /** Loads a page, and waits until its script has run. */
  public void open(String address) throws InterruptedException {
    evaluate("window.isFormer = true");
    send("Page.navigate", Map.of("url", address));
    await("String(!window.isFormer && document.readyState)", "complete"::equals, LOADING);
  }

  public void resize(int width) {
    send(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
  }

  @Override
  public String evaluate(String script) {
    JsonNode answer = send("Runtime.evaluate", Map.of("expression", script));
    if (answer.has("exceptionDetails")) {
      throw new AssertionError(script + " failed: " + answer);
    }
    return answer.path("result").path("value").asString("");
  }

  @Override
  void pressTab() {
    press("Tab", 9, "");
  }

  @Override
  public void pressEnter() {
    press("Enter", 13, "\r");
  }

  public void type(String text) {
    send("Input.insertText", Map.of("text", text));
  }

  private void press(String key, int code, String text) {
    for (String type : List.of("keyDown", "keyUp")) {
      send(
          "Input.dispatchKeyEvent",
          Map.of("type", type, "key", key, "windowsVirtualKeyCode", code, "text", text));
    }
  }

  /** Returns the addresses that its pages have requested. */
  public List<String> requests() {
    return List.copyOf(requests);
  }

  /** Returns the errors of scripts, and the resources that were blocked. */
  public List<String> console() throws IOException {
    return Files.readString(log).lines().filter(line -> line.contains(":CONSOLE")).toList();
  }

  private JsonNode send(String method, Map<String, Object> parameters) {
    Map<String, Object> command =
        new HashMap<>(Map.of("id", ++lastId, "method", method, "params", parameters));
    if (!session.isEmpty()) {
      command.put("sessionId", session);
    }
    try {
      process.getOutputStream().write((JSON.writeValueAsString(command) + "\0").getBytes(UTF_8));
      process.getOutputStream().flush();
      JsonNode message;
      do {
        message = receive();
        if (message.path("method").asString("").equals("Network.requestWillBeSent")) {
          requests.add(message.at("/params/request/url").asString(""));
        }
      } while (message.path("id").asInt() != lastId);
      if (message.has("error")) {
        throw new AssertionError(method + " failed: " + message);
      }
      return message.get("result");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private JsonNode receive() throws IOException {
    InputStream in = process.getInputStream();
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    for (int next = in.read(); next != 0; next = in.read()) {
      if (next < 0) {
        throw new EOFException("chromium has ended\n" + Files.readString(log));
      }
      message.write(next);
    }
    return JSON.readTree(message.toByteArray());
  }

  /** Ends the browser, which does so by itself at the end of its pipe. */
  @Override
  public void close() throws IOException {
    List<ProcessHandle> children = process.descendants().toList();
    process.getOutputStream().close();
    try {
      var _ = process.waitFor(10, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
  }
}
