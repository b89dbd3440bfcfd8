package io.groundwork.agent.store;

import io.groundwork.agent.history.StoredFormat;
import java.io.IOException;
import java.util.List;

/**
 * The records in the {@link RecordStore} that have a format number of their own, each with the
 * newest one. Every earlier format is read, too. A later one is named, and not read.
 */
public enum RecordKind {
  CLUSTER("cluster", 1),
  HOSTS("hosts", 1),
  INVENTORIES("inventories", 2),
  GIVEN_UP("given-up", 1),
  GATES("gates", 1),
  FOUND("found", 1),
  CREDENTIALS("credentials", 2),
  RETIRED_KEYS("retired-keys", 2),
  DATA("data", 1),
  DATA_OFFSETS("data-offsets", 1),
  DATA_CHECKPOINTS("data-checkpoints", 1),
  DATA_LOGS("data-logs.*", 1),
  REBOOT_ROUND("reboot-round", 1),
  REINSTALL_ROUND("reinstall-round", 2),
  KUBERNETES_UPGRADE("kubernetes-upgrade", 1),
  KUBERNETES_SETTINGS("*.record", 1), // not in the store, but beside the files of Kubernetes
  RUNTIME_CHANGE("runtime-change/record", 1),
  RUNTIME_DIFFERENCES("runtime-differences", 1),
  ARCHIVE("archives/*", 1),
  TAKEN_OVER("taken-over/*", 2),
  ACCEPTED("started/*/accepted", 1),
  FORMER_DIRECTORIES("started/*/former-directories", 1);

  /** Begins the line with the number of the format. */
  public static final String FORMAT = "format=";

  private final String file;
  private final int newest;

  RecordKind(String file, int newest) {
    this.file = file;
    this.newest = newest;
  }

  public String path() {
    return RecordStore.path(file);
  }

  /** Returns the path of a record that exists once for each unit or archive. */
  public String path(String name) {
    return path().replace("*", name);
  }

  public int newest() {
    return newest;
  }

  /** Returns the number of a format, or fails if this version cannot read it. */
  public int require(String number) throws IOException {
    StoredFormat format = StoredFormat.parse(number.strip());
    if (format.number() < 1 || format.number() > newest) {
      throw new IOException(format.refusal(newest));
    }
    return (int) format.number();
  }

  /** Returns the lines after that of the format, without comments, if that format can be read. */
  public List<String> lines(String text) throws IOException {
    List<String> lines = text.lines().filter(line -> !line.startsWith("#")).toList();
    boolean hasFormat = !lines.isEmpty() && lines.get(0).startsWith(FORMAT);
    require(hasFormat ? lines.get(0).substring(FORMAT.length()) : "");
    return lines.subList(1, lines.size());
  }

  /** Returns the text of a record in the newest format, below a comment that says what it is. */
  public String text(String about, List<String> lines) {
    StringBuilder text = new StringBuilder("# Written by Groundwork: ");
    text.append(about).append('\n').append(FORMAT).append(newest).append('\n');
    lines.forEach(line -> text.append(line).append('\n'));
    return text.toString();
  }

  /** Returns the error about a record whose content does not fit its format. */
  public static IOException damaged() {
    return new IOException("it is damaged");
  }
}
