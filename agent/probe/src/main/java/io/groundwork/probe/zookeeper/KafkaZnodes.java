package io.groundwork.probe.zookeeper;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Parses the znodes of Kafka, reading only the fields that are needed. */
public final class KafkaZnodes {
  private static final String MINIMUM = "min.insync.replicas";
  private static final JsonFactory FACTORY = new JsonFactory();

  /** Shares equal lists, since thousands of partitions have the same brokers. */
  private final Map<List<Integer>, List<Integer>> lists = new HashMap<>();

  /**
   * Returns the assigned brokers of each partition of a topic.
   *
   * @throws IOException if the data does not contain them
   */
  public SortedMap<Integer, List<Integer>> assignment(byte[] topic) throws IOException {
    try (JsonParser json = member(topic, "partitions")) {
      require(json, JsonToken.START_OBJECT);
      SortedMap<Integer, List<Integer>> partitions = new TreeMap<>();
      while (json.nextToken() == JsonToken.PROPERTY_NAME) {
        int number = number(json.currentName());
        json.nextToken();
        partitions.put(number, numbers(json));
      }
      return partitions;
    } catch (JacksonException e) {
      throw new IOException(e.getOriginalMessage(), e);
    }
  }

  /**
   * Returns the ids of the brokers in sync from the state of a partition.
   *
   * @throws IOException if the data does not contain them
   */
  public List<Integer> inSync(byte[] state) throws IOException {
    try (JsonParser json = member(state, "isr")) {
      return numbers(json);
    } catch (JacksonException e) {
      throw new IOException(e.getOriginalMessage(), e);
    }
  }

  /**
   * Returns the id of the controller.
   *
   * @throws IOException if the data does not contain it
   */
  static int controller(byte[] controller) throws IOException {
    try (JsonParser json = member(controller, "brokerid")) {
      return number(json.getString());
    } catch (JacksonException e) {
      throw new IOException(e.getOriginalMessage(), e);
    }
  }

  /**
   * Returns a number of an object.
   *
   * @throws IOException if the data does not contain it
   */
  static long field(byte[] object, String name) throws IOException {
    try (JsonParser json = member(object, name)) {
      require(json, JsonToken.VALUE_NUMBER_INT);
      return json.getLongValue();
    } catch (JacksonException e) {
      throw new IOException(e.getOriginalMessage(), e);
    }
  }

  /** Returns a text of an object; empty if it has no such field. */
  static String text(byte[] object, String name) throws IOException {
    try (JsonParser json = FACTORY.createParser(ObjectReadContext.empty(), object)) {
      json.nextToken();
      require(json, JsonToken.START_OBJECT);
      return enter(json, name) ? json.getString() : "";
    } catch (JacksonException e) {
      throw new IOException(e.getOriginalMessage(), e);
    }
  }

  /**
   * Returns min.insync.replicas of a topic, at least 1; 0 if the topic does not set it. Invalid
   * values cause no error, since Kafka does not accept them either: an invalid number counts as 1,
   * an invalid configuration as 0.
   */
  public static int minimum(byte @Nullable [] configuration) {
    if (configuration == null) {
      return 0;
    }
    try (JsonParser json = member(configuration, "config")) {
      require(json, JsonToken.START_OBJECT);
      return enter(json, MINIMUM) ? atLeastOne(json.getString()) : 0;
    } catch (IOException | JacksonException e) {
      return 0;
    }
  }

  private static int atLeastOne(@Nullable String text) {
    try {
      return text == null ? 1 : Math.max(1, Integer.parseInt(text.trim()));
    } catch (NumberFormatException e) {
      return 1;
    }
  }

  /** Returns a parser positioned at the value of an object's field. */
  private static JsonParser member(byte[] text, String name) throws IOException {
    JsonParser json = FACTORY.createParser(ObjectReadContext.empty(), text);
    json.nextToken();
    require(json, JsonToken.START_OBJECT);
    if (!enter(json, name)) {
      json.close();
      throw new IOException(name + " is missing");
    }
    return json;
  }

  /** Moves to the value of a field. Returns false if the object has no such field. */
  private static boolean enter(JsonParser json, String name) {
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      boolean found = json.currentName().equals(name);
      json.nextToken();
      if (found) {
        return true;
      }
      json.skipChildren();
    }
    return false;
  }

  private List<Integer> numbers(JsonParser json) throws IOException {
    require(json, JsonToken.START_ARRAY);
    List<Integer> numbers = new ArrayList<>();
    while (json.nextToken() != JsonToken.END_ARRAY) {
      require(json, JsonToken.VALUE_NUMBER_INT);
      numbers.add(json.getIntValue());
    }
    List<Integer> known = lists.putIfAbsent(numbers, numbers);
    return known == null ? numbers : known;
  }

  private static int number(@Nullable String text) throws IOException {
    try {
      return Integer.parseInt(String.valueOf(text));
    } catch (NumberFormatException e) {
      throw new IOException("'" + text + "' is not a number", e);
    }
  }

  private static void require(JsonParser json, JsonToken token) throws IOException {
    if (json.currentToken() != token) {
      throw new IOException("unexpected format");
    }
  }
}
