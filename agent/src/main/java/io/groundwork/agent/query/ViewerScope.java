package io.groundwork.agent.query;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.mirror.MirrorRoute;
import io.groundwork.agent.takeover.TakeoverTarget;
import java.util.List;
import java.util.Map;

/**
 * A host's record of all that a viewer's questions may name. {@code install} writes it from the
 * inventory. It is tied to the agent that wrote it, and no other release reads it.
 *
 * @param mirrors with their logins, which the host puts into a viewer's questions
 */
public record ViewerScope(
    List<FactRequest<?>> facts,
    List<TakeoverTarget> takeovers,
    List<MirrorRoute> mirrors,
    Map<Part, List<String>> names) {
  public static final ViewerScope NONE = new ViewerScope(List.of(), List.of(), List.of(), Map.of());

  /** Stands for a text that a viewer does not get. */
  public static final String HIDDEN = "(not shown to a viewer)";

  /** A kind of thing that a question names. */
  public enum Part {
    ADDRESS,
    PORT,
    /** The address, a blank and the port of an adopted listener, to which a password is sent. */
    LISTENER,
    UNIT,
    /** A data directory, which is searched for damage and for replicas. */
    DATA,
    /** Another path, of which only the age, the free space or the names are read. */
    PATH,
    /** A program with its arguments, as {@link #command} joins them. */
    COMMAND,
    /** A log file. */
    LOG,
    /** A text that a log is searched for. */
    PHRASE,
    /** A regular expression for further parts of a log entry, which a verdict depends on. */
    EXCERPT,
    /** The value of a property, which the inventory states without a secret. */
    VALUE,
    /** The path of Kafka's znodes. */
    CHROOT,
    /** The topic in which Kafka Connect stores its connectors. */
    CONFIG_TOPIC,
    /** A directory of jars that the probe may load. */
    LIBRARIES,
    /** A PEM file that the probe may log in with. */
    PEM,
    /** A directory of manifests. */
    MANIFESTS,
    /** A namespace whose pods may be connected to. */
    NAMESPACE
  }

  public static String command(List<String> words) {
    return String.join("\0", words);
  }

  public List<String> all(Part part) {
    return names.getOrDefault(part, List.of());
  }

  public boolean has(Part part, String name) {
    return all(part).contains(name);
  }
}
