package io.groundwork.agent.diagnosis;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer.LogEntries;
import io.groundwork.agent.query.HostAnswer.LogEntries.Entry;
import io.groundwork.agent.query.ServiceQuery;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log file and its rotated files backwards, up to the start of the process. The journal
 * would take minutes for what a broker has logged in months.
 */
public final class LogSearch {
  private static final int WINDOW_BYTES = 1 << 20;
  private static final int MOST_ENTRIES = 200;
  private static final int MOST_LINE = 600;
  private static final int TIME_LENGTH = "2000-01-01 00:00:00,000 ".length();
  private static final Pattern ENTRY =
      Pattern.compile(
          "^(\\d{4}-\\d\\d-\\d\\d)[ T](\\d\\d:\\d\\d:\\d\\d),\\d{3} ", Pattern.MULTILINE);
  private static final Pattern START =
      Pattern.compile("kafka:type=kafka.Log4jController", Pattern.LITERAL);
  private static final String KAFKA = "org.apache.kafka.common.";
  private static final String CAUSE = "Caused by: ";

  private final List<Pattern> texts;
  private final Instant now;
  private final List<Entry> found = new ArrayList<>();
  private long bytesLeft;

  /** The present in the time zone of the service, which may differ from that of the host. */
  private @Nullable LocalDateTime localNow;

  private LogSearch(ServiceQuery.Log query, Instant now) {
    // A literal pattern skips most of the text, unlike String.indexOf.
    this.texts =
        query.texts().stream().map(text -> Pattern.compile(text, Pattern.LITERAL)).toList();
    this.bytesLeft = (long) query.megabytes() << 20;
    this.now = now;
  }

  /** A service without a log file has no entries. */
  public static Answer answer(ServiceQuery.Log query, Instant now) {
    LogSearch search = new LogSearch(query, now);
    try {
      Path file = Path.of(query.path());
      for (int older = 1;
          search.bytesLeft > 0 && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
          older++) {
        search.read(file);
        file = Path.of(query.path() + "." + older);
      }
      return new LogEntries(search.found.stream().limit(MOST_ENTRIES).toList());
    } catch (IOException | DateTimeException e) {
      return new Answer.Failure(query.path() + " cannot be read: " + e.getMessage(), false);
    }
  }

  private void read(Path file) throws IOException {
    Duration idle = Duration.between(Files.getLastModifiedTime(file).toInstant(), now);
    try (SeekableByteChannel channel = Files.newByteChannel(file, LinkOption.NOFOLLOW_LINKS)) {
      for (long end = channel.size(); end > 0 && bytesLeft > 0; ) {
        long start = Math.max(0, end - WINDOW_BYTES);
        byte[] bytes =
            Channels.newInputStream(channel.position(start)).readNBytes((int) (end - start));
        bytesLeft -= end - start;
        String window = new String(bytes, StandardCharsets.ISO_8859_1);
        Matcher first = ENTRY.matcher(window);
        boolean hasEntry = first.find();
        if (hasEntry) {
          search(window.substring(first.start()), idle);
        }
        // The next window takes the entry that this one has cut.
        end = hasEntry && start > 0 ? start + first.start() : start;
      }
    }
  }

  /**
   * @param window whole entries
   * @param idle the time since the last entry of its file
   */
  private void search(String window, Duration idle) {
    if (localNow == null) {
      localNow = time(window, entryAround(window, window.length() - 1)).plus(idle);
    }
    int from = START.matcher(window).results().mapToInt(MatchResult::start).max().orElse(-1);
    SortedSet<Integer> starts = new TreeSet<>(Comparator.reverseOrder());
    for (Pattern text : texts) {
      text.matcher(window)
          .region(from + 1, window.length())
          .results()
          .forEach(match -> starts.add(entryAround(window, match.start())));
    }
    for (int start : starts) {
      found.add(entry(window, start, Duration.between(time(window, start), localNow)));
    }
    if (from >= 0 || found.size() >= MOST_ENTRIES) {
      bytesLeft = 0;
    }
  }

  private static int entryAround(String window, int index) {
    int line = window.lastIndexOf('\n', index - 1) + 1;
    while (line > 0 && !ENTRY.matcher(window).region(line, window.length()).lookingAt()) {
      line = window.lastIndexOf('\n', line - 2) + 1;
    }
    return line;
  }

  private static LocalDateTime time(String window, int entry) {
    return LocalDateTime.parse(
        ENTRY.matcher(window.substring(entry, entry + TIME_LENGTH)).replaceFirst("$1T$2"));
  }

  private static Entry entry(String window, int start, Duration age) {
    Matcher next = ENTRY.matcher(window);
    int end = next.find(start + 1) ? next.start() : window.length();
    List<String> lines = window.substring(start, end).lines().toList();
    String exception =
        lines.stream()
            .filter(line -> line.startsWith(CAUSE))
            .map(line -> line.substring(CAUSE.length()))
            .reduce(
                lines.size() > 1 ? lines.get(1) : "",
                (outer, inner) ->
                    outer.startsWith(KAFKA) && !inner.startsWith(KAFKA) ? outer : inner);
    return new Entry(age.toSeconds(), cut(lines.get(0).substring(TIME_LENGTH)), cut(exception));
  }

  private static String cut(String line) {
    String text = line.substring(0, Math.min(line.length(), MOST_LINE));
    return new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }
}
