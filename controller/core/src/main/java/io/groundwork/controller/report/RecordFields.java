package io.groundwork.controller.report;

import io.groundwork.agent.annotation.Json;
import io.groundwork.agent.annotation.NodeOutput;
import io.groundwork.agent.annotation.Unmasked;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The components of a record class, with what their annotations say about JSON and masking. They
 * are read once per class, because a run has thousands of events.
 *
 * @param json how the record is written if it is an event; null if it is not written
 */
record RecordFields(List<Field> fields, Constructor<?> constructor, @Nullable Json json) {
  private static final Map<Class<?>, RecordFields> KNOWN = new ConcurrentHashMap<>();

  /** Which secrets are masked in the texts of a component. */
  enum Masking {
    NONE,
    KNOWN_SECRETS,
    ALL_SECRETS
  }

  /**
   * A component of a record.
   *
   * @param name the name in JSON
   * @param inline whether the fields of this record are written in its place
   * @param omitted whether it is never written
   */
  record Field(String name, boolean inline, boolean omitted, Masking masking, Method accessor) {

    @Nullable Object get(Record record) {
      try {
        return accessor.invoke(record);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("cannot read " + accessor, e);
      }
    }
  }

  static RecordFields of(Class<?> type) {
    return KNOWN.computeIfAbsent(type, RecordFields::read);
  }

  /** Returns a copy of the record in which the function was applied to each component. */
  Record copy(Record record, BiFunction<Field, @Nullable Object, @Nullable Object> change) {
    @Nullable Object[] values = new Object[fields.size()];
    for (int i = 0; i < values.length; i++) {
      Field field = fields.get(i);
      values[i] = change.apply(field, field.get(record));
    }
    try {
      return (Record) constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create " + record.getClass(), e);
    }
  }

  private static RecordFields read(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    List<Field> fields = new ArrayList<>();
    for (int i = 0; i < components.length; i++) {
      types[i] = components[i].getType();
      fields.add(field(components[i]));
    }
    try {
      Constructor<?> constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return new RecordFields(fields, constructor, type.getAnnotation(Json.class));
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(type + " has no canonical constructor", e);
    }
  }

  private static Field field(RecordComponent component) {
    Json json = component.getAnnotation(Json.class);
    boolean named = json != null && !json.value().isEmpty();
    Masking masking = Masking.KNOWN_SECRETS;
    if (component.isAnnotationPresent(Unmasked.class)) {
      masking = Masking.NONE;
    } else if (component.isAnnotationPresent(NodeOutput.class)) {
      masking = Masking.ALL_SECRETS;
    }
    component.getAccessor().setAccessible(true);
    return new Field(
        named ? json.value() : underscored(component.getName()),
        json != null && json.inline(),
        json != null && json.omitted(),
        masking,
        component.getAccessor());
  }

  /** Converts a name from Java: {@code swapTotal} becomes {@code swap_total}. */
  private static String underscored(String name) {
    return name.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
  }
}
