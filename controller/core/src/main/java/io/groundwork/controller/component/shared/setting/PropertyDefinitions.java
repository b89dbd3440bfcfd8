package io.groundwork.controller.component.shared.setting;

import io.groundwork.inventory.bind.DidYouMean;
import io.groundwork.inventory.value.Version;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The properties that the releases of a product know, from a table with one line for each property
 * and change. The table's header describes its columns.
 *
 * <p>A run looks up only the few names of its inventory, and every command does so at its start.
 * Therefore the table is searched as text, and only the lines found are parsed.
 */
public final class PropertyDefinitions {
  private static final String FILE = "properties.txt";

  /** The most typing errors in a name; short names allow one in four letters. */
  private static final int SLIPS = 3;

  /** The lines of the table, each with a line break before and after it. */
  private final String lines;

  /** The definitions found so far, by name. Plans ask for the same names again for every host. */
  private final Map<String, List<PropertyDefinition>> byName = new ConcurrentHashMap<>();

  private PropertyDefinitions(String lines) {
    this.lines = lines;
  }

  /** Reads the table in the package of a class. */
  public static PropertyDefinitions read(Class<?> owner) {
    try (InputStream in = owner.getResourceAsStream(FILE)) {
      if (in == null) {
        throw new IllegalStateException(FILE + " of " + owner + " is missing from the program");
      }
      String table = "\n" + new String(in.readAllBytes(), StandardCharsets.UTF_8);
      int header = table.lastIndexOf("\n#");
      return new PropertyDefinitions(table.substring(table.indexOf('\n', header + 1)));
    } catch (IOException e) {
      throw new UncheckedIOException(FILE + " of " + owner + " cannot be read", e);
    }
  }

  /** Returns the table without the definitions that only releases before this one have. */
  public PropertyDefinitions from(Version release) {
    StringBuilder kept = new StringBuilder("\n");
    for (String line : lines.strip().split("\n", -1)) {
      String until = line.split(" ", 4)[2];
      if (until.equals("-") || Version.parse(until).compareTo(release) > 0) {
        kept.append(line).append('\n');
      }
    }
    return new PropertyDefinitions(kept.toString());
  }

  /** Returns all definitions of a property, oldest first; none if no release has it. */
  List<PropertyDefinition> of(String name) {
    return byName.computeIfAbsent(name, this::search);
  }

  private List<PropertyDefinition> search(String name) {
    List<PropertyDefinition> found = linesOf(name);
    int dot = name.lastIndexOf('.');
    while (found.isEmpty() && dot > 0) {
      found = linesOf(name.substring(0, dot) + ".*");
      dot = name.lastIndexOf('.', dot - 1);
    }
    return List.copyOf(found);
  }

  /** Checks whether a value is a property's default in a release and in all later ones. */
  public boolean isDefault(String name, String value, Version release) {
    return value.equals(initial(name, release))
        && of(name).stream()
            .filter(each -> each.isLaterThan(release))
            .allMatch(each -> each.initial().equals(value));
  }

  private List<PropertyDefinition> linesOf(String name) {
    List<PropertyDefinition> found = new ArrayList<>();
    if (name.indexOf(' ') < 0) {
      String start = "\n" + name + " ";
      for (int at = lines.indexOf(start); at >= 0; at = lines.indexOf(start, at + 1)) {
        found.add(PropertyDefinition.parse(lines.substring(at + 1, lines.indexOf('\n', at + 1))));
      }
    }
    return found;
  }

  /** Returns how a release defines a property; null if it does not have it. */
  @Nullable PropertyDefinition find(String name, Version release) {
    for (PropertyDefinition definition : of(name)) {
      if (definition.isIn(release)) {
        return definition;
      }
    }
    return null;
  }

  /** Returns the default of a property in a release; null if it has none, or the table lacks it. */
  public @Nullable String initial(String name, Version release) {
    PropertyDefinition definition = find(name, release);
    return definition == null || definition.initial().equals("-") ? null : definition.initial();
  }

  /** Checks whether a release has the property. */
  public boolean has(String name, Version release) {
    return find(name, release) != null;
  }

  /** Checks whether the name of any property begins like this. */
  public boolean hasNamesWith(String prefix) {
    return lines.contains("\n" + prefix);
  }

  /**
   * Returns the property of a release that was probably meant, or null. Names may also be those of
   * other places: Kafka's topics omit "log.", and ZooKeeper's system properties add "zookeeper.".
   */
  @Nullable String similar(String name, Version release) {
    for (String other :
        List.of("log." + name, name.replaceFirst("^log\\.", ""), name.replace("zookeeper.", ""))) {
      if (find(other, release) != null) {
        return other;
      }
    }
    List<String> names = all(release).stream().map(PropertyDefinition::name).toList();
    return DidYouMean.suggest(name, names, Math.min(SLIPS, name.length() / 4));
  }

  /** Returns all properties of a release. This parses the whole table. */
  List<PropertyDefinition> all(Version release) {
    return lines
        .strip()
        .lines()
        .map(PropertyDefinition::parse)
        .filter(each -> each.isIn(release))
        .toList();
  }
}
