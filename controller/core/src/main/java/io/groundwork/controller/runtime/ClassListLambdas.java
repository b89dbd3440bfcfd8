package io.groundwork.controller.runtime;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Adds the lambdas of all its classes to the list for a class-data archive: {@code ClassListLambdas
 * FILE}. A JVM lists only those that ran in the training, and generates a class for each of the
 * others at every start. Must run on the JVM and class path that the archive is for.
 */
public final class ClassListLambdas {
  /** Java 17 refuses a list with a line of 4,096 bytes. */
  private static final int LONGEST_LINE = 4000;

  private ClassListLambdas() {}

  public static void main(String[] arguments) throws IOException {
    Path list = Path.of(arguments[0]);
    List<String> names = Files.readAllLines(list);
    Set<String> lines = new LinkedHashSet<>(names);
    for (String name : names) {
      if (!name.startsWith("@")) {
        lines.addAll(of(name));
      }
    }
    Files.write(list, lines);
  }

  /** Returns the lines for a class; none if it has no file, like those that the JVM generates. */
  static List<String> of(String name) throws IOException {
    try (InputStream in = ClassLoader.getSystemResourceAsStream(name + ".class")) {
      if (in == null) {
        return List.of();
      }
      return new ClassFile(in.readAllBytes())
          .lambdas().stream()
              .map(lambda -> "@lambda-proxy " + name + " " + lambda)
              .filter(line -> line.length() <= LONGEST_LINE)
              .toList();
    }
  }

  /** The constants and bootstrap methods of a class. See chapter 4 of the JVM specification. */
  private static final class ClassFile {
    private static final int TEXT = 1;
    private static final int METHOD_HANDLE = 15;
    private static final int INVOKE_DYNAMIC = 18;
    private static final String FACTORY =
        "REF_invokeStatic java/lang/invoke/LambdaMetafactory metafactory ";
    private static final int FIRST_METHOD_KIND = 5;
    private static final List<String> METHOD_KINDS =
        List.of(
            "REF_invokeVirtual",
            "REF_invokeStatic",
            "REF_invokeSpecial",
            "REF_newInvokeSpecial",
            "REF_invokeInterface");

    private final DataInputStream in;
    private final List<Constant> constants = new ArrayList<>();

    /** For each bootstrap method, the index of its constant and those of its arguments. */
    private final List<int[]> bootstraps = new ArrayList<>();

    /** An entry of the constant pool: a text, or up to two numbers, which mostly are indexes. */
    private record Constant(int tag, String text, int first, int second) {
      static final Constant UNUSED = new Constant(0, "", 0, 0);
    }

    ClassFile(byte[] bytes) throws IOException {
      in = new DataInputStream(new ByteArrayInputStream(bytes));
      in.skipNBytes(8); // magic number and version
      readConstants();
      in.skipNBytes(6); // flags, this class and its superclass
      in.skipNBytes(2L * number()); // interfaces
      readMembers(); // fields
      readMembers(); // methods
      readAttributes();
    }

    /** Describes each lambda by the words with which the JVM finds its call site. */
    List<String> lambdas() {
      List<String> lambdas = new ArrayList<>();
      for (Constant site : constants) {
        if (site.tag() == INVOKE_DYNAMIC) {
          int[] bootstrap = bootstraps.get(site.first());
          if (words(bootstrap[0]).startsWith(FACTORY)) {
            lambdas.add(
                String.join(
                    " ",
                    words(site.second()),
                    words(bootstrap[1]),
                    words(bootstrap[2]),
                    words(bootstrap[3])));
          }
        }
      }
      return lambdas;
    }

    private String words(int index) {
      Constant constant = constants.get(index);
      if (constant.tag() == TEXT) {
        return constant.text();
      }
      String first =
          constant.tag() == METHOD_HANDLE
              ? METHOD_KINDS.get(constant.first() - FIRST_METHOD_KIND)
              : words(constant.first());
      return constant.second() == 0 ? first : first + " " + words(constant.second());
    }

    private void readConstants() throws IOException {
      constants.add(Constant.UNUSED);
      for (int count = number(); constants.size() < count; ) {
        int tag = in.readUnsignedByte();
        switch (tag) {
          case TEXT -> constants.add(new Constant(tag, in.readUTF(), 0, 0));
          case METHOD_HANDLE ->
              constants.add(new Constant(tag, "", in.readUnsignedByte(), number()));
          case 7, 8, 16, 19, 20 -> constants.add(new Constant(tag, "", number(), 0));
          case 3, 4, 9, 10, 11, 12, 17, INVOKE_DYNAMIC ->
              constants.add(new Constant(tag, "", number(), number()));
          case 5, 6 -> {
            in.skipNBytes(8); // a long or a double, which takes two entries
            constants.addAll(List.of(Constant.UNUSED, Constant.UNUSED));
          }
          default -> throw new IOException("a class file has a constant of unknown kind " + tag);
        }
      }
    }

    private void readMembers() throws IOException {
      for (int left = number(); left > 0; left--) {
        in.skipNBytes(6); // flags, name and type
        readAttributes();
      }
    }

    private void readAttributes() throws IOException {
      for (int left = number(); left > 0; left--) {
        String name = words(number());
        int length = in.readInt();
        if (name.equals("BootstrapMethods")) {
          readBootstraps();
        } else {
          in.skipNBytes(length);
        }
      }
    }

    private void readBootstraps() throws IOException {
      for (int left = number(); left > 0; left--) {
        int method = number();
        int[] indexes = new int[1 + number()];
        indexes[0] = method;
        for (int i = 1; i < indexes.length; i++) {
          indexes[i] = number();
        }
        bootstraps.add(indexes);
      }
    }

    private int number() throws IOException {
      return in.readUnsignedShort();
    }
  }
}
