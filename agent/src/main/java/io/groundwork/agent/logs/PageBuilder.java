package io.groundwork.agent.logs;

import io.groundwork.agent.query.LogPage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Joins lines to entries, and keeps those that the filter wants until the page is full. */
final class PageBuilder {
  /** A longer entry continues as another one with the same time. */
  private static final int MOST_ENTRY_CHARACTERS = 256 << 10;

  /** What an entry costs besides its text. */
  private static final int ENTRY_CHARACTERS = 64;

  private final LogPage.Query query;
  private final long deadline;
  private final List<LogPage.Entry> entries = new ArrayList<>();
  private final StringBuilder open = new StringBuilder();
  private long openMillis;
  private boolean isWanted;
  private int lines;
  private long characters;

  PageBuilder(LogPage.Query query) {
    this.query = query;
    // A search that finds nothing ends its page early, long before the query would fail.
    this.deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(query.timeoutMillis() / 10);
  }

  /**
   * Ends the open entry and begins another.
   *
   * @param isShown false for an entry that is to be left out with all its lines
   */
  void begin(long millis, boolean isShown) {
    close();
    openMillis = millis;
    isWanted = isShown && millis >= query.filter().sinceMillis();
  }

  void add(String line) {
    if (isWanted) {
      open.append(lines == 0 ? "" : "\n").append(line);
    }
    lines++;
  }

  /** Checks whether the next line must not be added to the open entry, because that is too long. */
  boolean isEntryFull() {
    return open.length() > MOST_ENTRY_CHARACTERS || lines > MOST_ENTRY_CHARACTERS;
  }

  /** Ends the open entry, and checks whether the page is to end with it. */
  boolean closeAndCheckFull() {
    boolean hasAdvanced = lines > 0;
    close();
    return hasAdvanced && (characters >= query.characters() || System.nanoTime() - deadline > 0);
  }

  LogPage page(LogPage.Position next, boolean isLast) {
    close();
    return new LogPage(entries, next, isLast);
  }

  private void close() {
    if (!open.isEmpty() && open.indexOf(query.filter().text()) >= 0) {
      entries.add(new LogPage.Entry(openMillis, open.toString().stripTrailing()));
      characters += open.length() + ENTRY_CHARACTERS;
    }
    open.setLength(0);
    lines = 0;
  }
}
