package io.groundwork.controller.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the lines for lambdas with those that the JVM writes when they run. */
class ClassListLambdasTest {
  private static final String SAMPLE = Sample.class.getName().replace('.', '/');

  @TempDir Path directory;

  /** Has lambdas of several kinds, a constant of two entries, and a call site that is no lambda. */
  record Sample(long value) {
    public static void main(String[] arguments) {
      LongSupplier capturing = () -> arguments.length + 12_345_678_901L;
      Function<Long, Sample> constructor = Sample::new;
      Function<Sample, Long> method = Sample::value;
      Supplier<Integer> ofInterface = List.of(arguments)::size;
      System.out.print(method.apply(constructor.apply(capturing.getAsLong() + ofInterface.get())));
    }
  }

  @Test
  void theLinesAreThoseOfTheJvm() throws Exception {
    Path loaded = directory.resolve("loaded.list");
    Path classes =
        Path.of(Sample.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Process java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xshare:off",
                "-XX:DumpLoadedClassList=" + loaded,
                "-cp",
                classes.toString(),
                Sample.class.getName())
            .start();
    assertThat(java.waitFor()).isZero();

    assertThat(ClassListLambdas.of(SAMPLE))
        .hasSize(4)
        .containsExactlyInAnyOrderElementsOf(
            Files.readAllLines(loaded).stream()
                .filter(line -> line.startsWith("@lambda-proxy " + SAMPLE))
                .map(String::strip)
                .toList());
  }

  @Test
  void aListKeepsItsLinesAndGetsEachLambdaOnce() throws IOException {
    List<String> lambdas = ClassListLambdas.of(SAMPLE);
    List<String> before = List.of("jdk/proxy1/$Proxy0", SAMPLE, lambdas.get(0));
    Path list = Files.write(directory.resolve("classes.list"), before);

    ClassListLambdas.main(new String[] {list.toString()});

    assertThat(Files.readAllLines(list))
        .startsWith(before.toArray(String[]::new))
        .containsAll(lambdas)
        .doesNotHaveDuplicates();
  }
}
