package io.groundwork.agent.wire;

import io.groundwork.agent.wire.Codecs.Codec;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The codecs of simple values. */
final class ScalarCodecs {

  static final class Text implements Codec {
    @Override
    public void write(ByteWriter byteWriter, @Nullable Object value) throws IOException {
      if (value == null) {
        byteWriter.put(0);
      } else {
        byteWriter.text((String) value);
      }
    }

    @Override
    public @Nullable Object read(ByteReader byteReader) throws ProtocolException {
      return byteReader.text();
    }
  }

  static final class Bytes implements Codec {
    @Override
    public void write(ByteWriter byteWriter, @Nullable Object value) throws IOException {
      if (value == null) {
        byteWriter.put(0);
      } else {
        byteWriter.row((byte[]) value);
      }
    }

    @Override
    public byte @Nullable [] read(ByteReader byteReader) throws ProtocolException {
      int count = byteReader.count();
      return count < 0 ? null : byteReader.row(count);
    }
  }

  static final class Whole implements Codec {
    @Override
    public void write(ByteWriter byteWriter, @Nullable Object value) throws IOException {
      byteWriter.signed((Integer) Objects.requireNonNull(value));
    }

    @Override
    public Object read(ByteReader byteReader) throws ProtocolException {
      long value = byteReader.signed();
      if (value != (int) value) {
        throw new ProtocolException("the number " + value + " is too large");
      }
      return (int) value;
    }
  }

  static final class Long64 implements Codec {
    @Override
    public void write(ByteWriter byteWriter, @Nullable Object value) throws IOException {
      byteWriter.signed((Long) Objects.requireNonNull(value));
    }

    @Override
    public Object read(ByteReader byteReader) throws ProtocolException {
      return byteReader.signed();
    }
  }

  /** Writes a number that may be null, after a byte that says whether it is there. */
  static final class OrNull implements Codec {
    private final Codec number;

    OrNull(Codec number) {
      this.number = number;
    }

    @Override
    public void write(ByteWriter byteWriter, @Nullable Object value) throws IOException {
      byteWriter.put(value == null ? 0 : 1);
      if (value != null) {
        number.write(byteWriter, value);
      }
    }

    @Override
    public @Nullable Object read(ByteReader byteReader) throws ProtocolException {
      return byteReader.index(1) < 0 ? null : number.read(byteReader);
    }
  }

  static final class Flag implements Codec {
    @Override
    public void write(ByteWriter byteWriter, @Nullable Object value) throws IOException {
      byteWriter.put((Boolean) Objects.requireNonNull(value) ? 1 : 0);
    }

    @Override
    public Object read(ByteReader byteReader) throws ProtocolException {
      int value = byteReader.take();
      if (value > 1) {
        throw new ProtocolException(value + " is neither true nor false");
      }
      return value == 1;
    }
  }

  static final class Constant implements Codec {
    private final Object[] constants;

    Constant(Class<?> type) {
      constants = Objects.requireNonNull(type.getEnumConstants());
    }

    @Override
    @SuppressWarnings("EnumOrdinal") // Both ends of the wire run the same build.
    public void write(ByteWriter byteWriter, @Nullable Object value) throws IOException {
      byteWriter.number(value == null ? 0 : ((Enum<?>) value).ordinal() + 1L);
    }

    @Override
    public @Nullable Object read(ByteReader byteReader) throws ProtocolException {
      int index = byteReader.index(constants.length);
      return index < 0 ? null : constants[index];
    }
  }

  private ScalarCodecs() {}
}
