package io.groundwork.agent.wire;

import io.groundwork.agent.wire.Codecs.Codec;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes a record as a one, followed by its components in order. A zero means null. It uses
 * reflection instead of method handles: these would be linked in every process, which takes longer
 * than the few calls of a run.
 */
final class RecordCodec implements Codec {
  /** Null in most runs. Reading the first annotation would take a tenth of an agent's start. */
  private static final Set<String> USUALLY_NULL =
      Set.of(
          "Locked.whyUnwritable",
          "Outcome.error",
          "FileSystemId.uuid",
          "ProcessHealth.crash",
          "ProcessHealth.lostLog");

  private final Class<?> type;
  private final RecordComponent[] components;
  private final Method[] accessors;
  private final Constructor<?> constructor;
  private volatile Codec @Nullable [] parts;

  RecordCodec(Class<?> type) {
    this.type = type;
    this.components = type.getRecordComponents();
    this.accessors = new Method[components.length];
    Class<?>[] types = new Class<?>[components.length];
    for (int i = 0; i < components.length; i++) {
      accessors[i] = components[i].getAccessor();
      accessors[i].setAccessible(true);
      types[i] = components[i].getType();
    }
    try {
      this.constructor = type.getDeclaredConstructor(types);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("a record has no canonical constructor", e);
    }
    constructor.setAccessible(true);
  }

  @Override
  public void write(ByteWriter byteWriter, @Nullable Object value) throws IOException {
    if (value == null) {
      byteWriter.put(0);
      return;
    }
    byteWriter.put(1);
    Codec[] shapes = parts();
    for (int i = 0; i < shapes.length; i++) {
      Object part = get(i, value);
      requireAllowed(i, part);
      shapes[i].write(byteWriter, part);
    }
  }

  @Override
  public @Nullable Object read(ByteReader byteReader) throws ProtocolException {
    if (byteReader.index(1) < 0) {
      return null;
    }
    byteReader.enter();
    Codec[] shapes = parts();
    @Nullable Object[] values = new Object[shapes.length];
    for (int i = 0; i < shapes.length; i++) {
      values[i] = shapes[i].read(byteReader);
      requireAllowed(i, values[i]);
    }
    byteReader.leave();
    return make(values);
  }

  private @Nullable Object get(int index, Object value) {
    try {
      return accessors[index].invoke(value);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("cannot read " + accessors[index], e);
    }
  }

  private Object make(@Nullable Object[] values) throws ProtocolException {
    try {
      return constructor.newInstance(values);
    } catch (InvocationTargetException e) {
      throw new ProtocolException("invalid " + type.getSimpleName(), e.getCause());
    } catch (IllegalAccessException | InstantiationException e) {
      throw new IllegalStateException("cannot create " + type, e);
    }
  }

  /**
   * Fails if the component is null but not nullable. The annotation is read only for null, since
   * that is slow.
   */
  private void requireAllowed(int index, @Nullable Object part) throws ProtocolException {
    if (part == null
        && !USUALLY_NULL.contains(type.getSimpleName() + "." + components[index].getName())
        && !components[index].getAnnotatedType().isAnnotationPresent(Nullable.class)) {
      throw new ProtocolException(type.getSimpleName() + " has no " + components[index].getName());
    }
  }

  /**
   * Returns the codecs of the components. They are created at the first use, so that types can
   * contain themselves.
   */
  private Codec[] parts() {
    Codec[] found = parts;
    if (found == null) {
      found = new Codec[components.length];
      for (int i = 0; i < found.length; i++) {
        found[i] = Codecs.of(components[i].getGenericType());
        Class<?> kind = components[i].getType();
        if (kind == Integer.class || kind == Long.class) {
          found[i] = new ScalarCodecs.OrNull(found[i]);
        }
      }
      parts = found;
    }
    return found;
  }
}
