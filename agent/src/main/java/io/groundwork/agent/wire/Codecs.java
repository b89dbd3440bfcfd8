package io.groundwork.agent.wire;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Creates the codec for a type. */
final class Codecs {
  private static final Map<Class<?>, Codec> KNOWN = new ConcurrentHashMap<>();

  static {
    KNOWN.put(String.class, new ScalarCodecs.Text());
    KNOWN.put(byte[].class, new ScalarCodecs.Bytes());
    KNOWN.put(int.class, new ScalarCodecs.Whole());
    KNOWN.put(long.class, new ScalarCodecs.Long64());
    KNOWN.put(Integer.class, new ScalarCodecs.Whole());
    KNOWN.put(Long.class, new ScalarCodecs.Long64());
    KNOWN.put(boolean.class, new ScalarCodecs.Flag());
  }

  static Codec of(Type type) {
    if (type instanceof Class<?> c) {
      return of(c);
    }
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      if (generic.getRawType() == List.class) {
        return new ListCodec(of(arguments[0]));
      }
      if (generic.getRawType() == Map.class) {
        boolean isNumbers = arguments[0] == Integer.class && arguments[1] == Long.class;
        return new MapCodec(of(arguments[0]), of(arguments[1]), isNumbers);
      }
      return of(generic.getRawType());
    }
    throw new IllegalArgumentException(type + " cannot be sent");
  }

  private static Codec of(Class<?> type) {
    Codec known = KNOWN.get(type);
    if (known == null) {
      known = make(type);
      KNOWN.put(type, known);
    }
    return known;
  }

  private static Codec make(Class<?> type) {
    if (type.isRecord()) {
      return new RecordCodec(type);
    }
    if (type.isSealed()) {
      return new SealedCodec(type);
    }
    if (type.isEnum()) {
      return new ScalarCodecs.Constant(type);
    }
    throw new IllegalArgumentException(type + " cannot be sent");
  }

  private Codecs() {}

  /** Writes a list as its count plus one, followed by its elements, which cannot be null. */
  private static final class ListCodec implements Codec {
    private static final int FIRST_ROOM = 64;
    private final Codec element;

    ListCodec(Codec element) {
      this.element = element;
    }

    @Override
    public void write(ByteWriter byteWriter, @Nullable Object value) throws IOException {
      if (value == null) {
        byteWriter.put(0);
        return;
      }
      List<?> list = (List<?>) value;
      byteWriter.number(list.size() + 1L);
      for (Object each : list) {
        element.write(byteWriter, each);
      }
    }

    @Override
    public @Nullable Object read(ByteReader byteReader) throws ProtocolException {
      int count = byteReader.count();
      if (count <= 0) {
        return count < 0 ? null : List.of();
      }
      List<Object> list = new ArrayList<>(Math.min(count, FIRST_ROOM));
      for (int i = 0; i < count; i++) {
        Object each = element.read(byteReader);
        if (each == null) {
          throw new ProtocolException("a list contains null");
        }
        list.add(each);
      }
      return Collections.unmodifiableList(list);
    }
  }

  /**
   * Writes a map as its count plus one, followed by keys and values in the order of the map. None
   * of them can be null.
   */
  private static final class MapCodec implements Codec {
    private final Codec key;
    private final Codec value;
    private final boolean isNumbers;

    /**
     * @param isNumbers whether it is read as a {@link NumberMap}
     */
    MapCodec(Codec key, Codec value, boolean isNumbers) {
      this.isNumbers = isNumbers;
      this.key = key;
      this.value = value;
    }

    @Override
    public void write(ByteWriter byteWriter, @Nullable Object map) throws IOException {
      if (map == null) {
        byteWriter.put(0);
        return;
      }
      Map<?, ?> entries = (Map<?, ?>) map;
      byteWriter.number(entries.size() + 1L);
      for (Map.Entry<?, ?> each : entries.entrySet()) {
        key.write(byteWriter, each.getKey());
        value.write(byteWriter, each.getValue());
      }
    }

    @Override
    public @Nullable Object read(ByteReader byteReader) throws ProtocolException {
      int count = byteReader.count();
      if (count <= 0) {
        return count < 0 ? null : Map.of();
      }
      Map<Object, Object> map = new LinkedHashMap<>();
      for (int i = 0; i < count; i++) {
        Object k = key.read(byteReader);
        Object v = value.read(byteReader);
        if (k == null || v == null) {
          throw new ProtocolException("a map contains null");
        }
        if (map.put(k, v) != null) {
          throw new ProtocolException("a map contains a duplicate key");
        }
      }
      return isNumbers ? NumberMap.ofBoxed(map) : Collections.unmodifiableMap(map);
    }
  }

  /**
   * Writes a value of a sealed interface as the index of its type among the permitted ones,
   * followed by the record.
   */
  private static final class SealedCodec implements Codec {
    private final Class<?> type;
    private final Class<?>[] permitted;
    private final @Nullable Codec[] shapes;

    SealedCodec(Class<?> type) {
      this.type = type;
      List<Class<?>> sent = new ArrayList<>();
      for (Class<?> each : type.getPermittedSubclasses()) {
        // An open interface only marks some of the other types.
        if (each.isSealed() || !each.isInterface()) {
          sent.add(each);
        }
      }
      this.permitted = sent.toArray(new Class<?>[0]);
      this.shapes = new Codec[permitted.length];
    }

    @Override
    public void write(ByteWriter byteWriter, @Nullable Object value) throws IOException {
      if (value == null) {
        byteWriter.put(0);
        return;
      }
      for (int i = 0; i < permitted.length; i++) {
        if (permitted[i].isInstance(value)) {
          byteWriter.number(i + 1L);
          shape(i).write(byteWriter, value);
          return;
        }
      }
      throw new ProtocolException(value.getClass().getName() + " is not a " + type.getName());
    }

    @Override
    public @Nullable Object read(ByteReader byteReader) throws ProtocolException {
      int index = byteReader.index(permitted.length);
      if (index < 0) {
        return null;
      }
      Object value = shape(index).read(byteReader);
      if (value == null) {
        throw new ProtocolException("null instead of a " + permitted[index].getSimpleName());
      }
      return value;
    }

    private Codec shape(int index) {
      Codec codec = shapes[index];
      if (codec == null) {
        codec = Codecs.of(permitted[index]);
        shapes[index] = codec;
      }
      return codec;
    }
  }

  /**
   * Writes and reads the values of one type. Each value takes at least one byte, so that a count
   * can never promise more than the message contains. All codecs can write null; the record decides
   * where it is allowed.
   */
  interface Codec {

    void write(ByteWriter byteWriter, @Nullable Object value) throws IOException;

    @Nullable Object read(ByteReader byteReader) throws ProtocolException;
  }
}
