package io.groundwork.controller.component;

import io.groundwork.agent.secret.SecretWords;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Masker;
import io.groundwork.inventory.Secret;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Finds and masks the inventory's secrets: values filled in from secret sources, and values of
 * properties whose names say that they are secret, even if they are written in the file.
 */
public final class InventorySecrets {
  /** Matches passwords in a JAAS configuration, which are quoted. */
  private static final Pattern QUOTED =
      Pattern.compile("(?:password|user_\\w+)=\"(?<value>[^\"]+)\"");

  private static final Function<Inventory, List<Secret>> ALL = InventorySecrets::of;

  private InventorySecrets() {}

  /** Settings of a component, or in one of its maps, which know the secrets written in them. */
  public interface Holder {
    List<String> secrets();
  }

  /**
   * Returns the secrets that the text contains, in the form found there. Such a text must not be
   * shown unmasked.
   */
  public static List<String> in(String text, Inventory inventory) {
    return inventory.once(ALL).stream()
        .map(Secret::reveal)
        .filter(text::contains)
        .distinct()
        .toList();
  }

  /** Returns a function that masks the inventory's secrets in a text. */
  public static UnaryOperator<String> mask(Inventory inventory) {
    return new Masker(inventory.once(ALL))::mask;
  }

  /** Returns the inventory's secrets, and those that its components compute from keys. */
  public static List<Secret> withComputed(Inventory inventory) {
    return Stream.concat(
            inventory.once(ALL).stream(),
            Components.of(inventory).stream()
                .flatMap(each -> each.computedSecrets(inventory).stream()))
        .toList();
  }

  /** Returns all secrets, in each encoding in which they may occur in a text. */
  private static List<Secret> of(Inventory inventory) {
    List<Secret> secrets = new ArrayList<>(inventory.secrets());
    Set<Record> records = Collections.newSetFromMap(new IdentityHashMap<>());
    Set<Map<?, ?>> maps = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Host host : inventory.hosts().values()) {
      host.settings().values().stream()
          .filter(records::add)
          .forEach(settings -> collect(settings, maps, secrets));
    }
    return secrets.stream()
        .distinct()
        .flatMap(secret -> encodings(secret.reveal()).stream())
        .distinct()
        .map(Secret::new)
        .toList();
  }

  /**
   * @param seen the maps that were searched already, because hosts share most of them
   */
  private static void collect(Record settings, Set<Map<?, ?>> seen, List<Secret> into) {
    collectHeld(settings, into);
    for (RecordComponent component : settings.getClass().getRecordComponents()) {
      if (Map.class.isAssignableFrom(component.getType())
          && value(settings, component) instanceof Map<?, ?> map
          && seen.add(map)) {
        map.forEach((name, value) -> collect(String.valueOf(name), String.valueOf(value), into));
        map.values().forEach(value -> collectHeld(value, into));
      }
    }
  }

  private static void collectHeld(Object settings, List<Secret> into) {
    if (settings instanceof Holder holder) {
      holder.secrets().forEach(secret -> into.add(new Secret(secret)));
    }
  }

  private static Object value(Record settings, RecordComponent component) {
    try {
      component.getAccessor().setAccessible(true);
      return component.getAccessor().invoke(settings);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("cannot read " + component, e);
    }
  }

  private static void collect(String name, String value, List<Secret> into) {
    // A switch such as credentials.default=true would mask every other one.
    if (SecretWords.isNameOfSecret(name) && !value.strip().matches("(?i)true|false")) {
      into.add(new Secret(value));
      Matcher quoted = QUOTED.matcher(value);
      while (quoted.find()) {
        into.add(new Secret(quoted.group("value")));
      }
    }
  }

  /**
   * Lists the encodings in which a secret may occur in a text: as it is, escaped for a properties
   * file, and either of these escaped for JSON and YAML.
   */
  public static List<String> encodings(String secret) {
    return Stream.of(secret, PropertiesFormat.value(secret.strip()))
        .flatMap(form -> Stream.of(form, inJson(form)))
        .filter(form -> !form.isEmpty())
        .distinct()
        .toList();
  }

  private static String inJson(String text) {
    return String.valueOf(JsonStringEncoder.getInstance().quoteAsCharArray(text));
  }
}
