package io.groundwork.agent.resource.viewers;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.ShellWords;
import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.resource.archive.Digests;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.agent.wire.Frame;
import io.groundwork.agent.wire.FrameReader;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.ProtocolException;
import io.groundwork.agent.wire.SizeLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Base64;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files of the viewers' login. sshd forces each key to run sudo, which allows only a script
 * with the key's name. That starts the agent which the last install has linked.
 */
public final class ViewerFiles {
  public static final String FOLDER = RecordStore.path("viewer");
  public static final String SCRIPT = FOLDER + "/start";
  public static final String SCOPE = FOLDER + "/scope";
  public static final String AGENT = FOLDER + "/agent";
  public static final String PROBE = FOLDER + "/probe";
  public static final String KEYS = ViewerAccount.HOME + "/.ssh/authorized_keys";
  public static final String SUDOERS = "/etc/sudoers.d/" + ViewerAccount.NAME;

  /** Begins the script's first line, which ends with the release. Every release must keep it. */
  public static final String GREETING = "GROUNDWORK-VIEWER ";

  /** The agent's argument, which it repeats in its greeting. */
  public static final String OPTION = "--viewer";

  /** The script's second line if the key has no session left. */
  public static final String BUSY = "GROUNDWORK-BUSY\n";

  /** The number of sessions of each key, so that no viewer can lock out another. */
  public static final int SESSIONS = 4;

  private static final String HEADER = "# Written by Groundwork.\n";
  private static final String COMMAND = "/bin/sh " + SCRIPT + " ";
  private static final Pattern KEY_LINE = Pattern.compile("(?m) ([\\w-]+)\" (\\S+ [\\w+/=]+)$");

  private ViewerFiles() {}

  public static String authorizedKeys(Map<String, String> keys) {
    StringBuilder text = new StringBuilder(HEADER);
    new TreeMap<>(keys)
        .forEach((name, key) ->
            text.append("restrict,command=\"sudo -n %s%s\" %s\n".formatted(COMMAND, name, key)));
    return text.toString();
  }

  /** Reads what {@link #authorizedKeys} has written. */
  public static Map<String, String> keysIn(String text) {
    Map<String, String> keys = new TreeMap<>();
    for (Matcher line = KEY_LINE.matcher(text); line.find(); ) {
      keys.put(line.group(1), line.group(2));
    }
    return keys;
  }

  /** Returns a key's fingerprint as ssh-keygen prints it; empty for no key. */
  public static String fingerprint(String key) {
    byte[] blob = Base64.getMimeDecoder().decode(key.substring(key.indexOf(' ') + 1));
    return key.isEmpty()
        ? ""
        : "SHA256:"
            + Base64.getEncoder()
                .withoutPadding()
                .encodeToString(Digests.start("sha256").digest(blob));
  }

  public static String sudoers(Collection<String> names) {
    return HEADER
        + "Defaults:%s !requiretty\n".formatted(ViewerAccount.NAME)
        + names.stream()
            .sorted()
            .map(name -> ViewerAccount.NAME + " ALL=(root) NOPASSWD:EXEC: " + COMMAND + name + "\n")
            .collect(Collectors.joining());
  }

  /**
   * @param locale in which Java reads the names of files as UTF-8
   */
  public static String script(String release, String locale) {
    return HEADER
        + """
        PATH=/usr/sbin:/usr/bin:/sbin:/bin; umask 077
        echo %1$s
        cd -P %2$s && probe=$(readlink %3$s) && mkdir -p /run/%4$s || exit 1
        for session in $(seq %5$d); do
          exec 9>"/run/%4$s/$1.$session"
          flock -n 9 && exec env -i PATH=$PATH LC_ALL=%6$s LANGUAGE=C bin/java @agent.args %8$s "${probe##*/}" 2>/dev/null
        done
        echo %7$s\
        """
            .formatted(
                ShellWords.word(GREETING + release),
                AGENT,
                PROBE,
                ViewerAccount.NAME,
                SESSIONS,
                ShellWords.word(locale),
                BUSY,
                OPTION);
  }

  public static byte[] encode(ViewerScope scope) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new FrameWriter<>(bytes, ViewerScope.class).sendLong(0, scope);
    return bytes.toByteArray();
  }

  /** Returns the record; empty if it is missing or damaged. */
  public static Optional<ViewerScope> readScope(NodeView node) throws IOException {
    byte[] bytes = node.isFile(SCOPE) ? node.read(SCOPE, SizeLimits.LONG) : new byte[0];
    try {
      return new FrameReader<>(new ByteArrayInputStream(bytes), ViewerScope.class).next()
              instanceof Frame.Control<ViewerScope> frame
          ? Optional.of(frame.message())
          : Optional.empty();
    } catch (ProtocolException | EOFException e) {
      return Optional.empty();
    }
  }
}
