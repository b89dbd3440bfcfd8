package io.groundwork.controller.session;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CountDownLatch;

/** Creates streams with injected faults. */
final class FaultyStreams {

  /** Ends the stream after this number of bytes. */
  static InputStream cut(InputStream in, int after) {
    return new FilterInputStream(in) {
      private int left = after;

      @Override
      public int read() throws IOException {
        return left-- > 0 ? super.read() : -1;
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        if (left <= 0) {
          return -1;
        }
        int count = super.read(into, offset, Math.min(left, length));
        left -= Math.max(0, count);
        return count;
      }
    };
  }

  /** Returns one byte per read. */
  static InputStream split(InputStream in) {
    return new FilterInputStream(in) {
      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        return super.read(into, offset, Math.min(1, length));
      }
    };
  }

  /** Blocks reads until the latch is released. */
  static InputStream hold(InputStream in, CountDownLatch letGo) {
    return new FilterInputStream(in) {
      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        try {
          letGo.await();
        } catch (InterruptedException e) {
          throw new IOException(e);
        }
        return super.read(into, offset, length);
      }
    };
  }

  /** Corrupts all bytes after this number. */
  static InputStream garbage(InputStream in, int after) {
    return new FilterInputStream(in) {
      private int seen;

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        int count = super.read(into, offset, length);
        for (int i = 0; i < count; i++) {
          if (seen++ >= after) {
            into[offset + i] ^= 0x5A;
          }
        }
        return count;
      }
    };
  }

  private FaultyStreams() {}
}
