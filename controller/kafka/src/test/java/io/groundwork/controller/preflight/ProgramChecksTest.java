package io.groundwork.controller.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.condition.Condition.Libraries;
import io.groundwork.agent.platform.ProgramRequirements;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.fixture.ConditionBuilder;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The host is x86_64, with glibc 2.36 and the libstdc++ of CentOS 7. */
class ProgramChecksTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
  private Libraries libraries =
      new Libraries(List.of("libc.so.6", "libstdc++.so.6"), List.of("CXXABI_1.3.7"));

  @Test
  void programsThatFitPass() {
    assertThat(problems("jdk", "x86_64;libstdc++.so.6;GLIBC_2.36 CXXABI_1.3.7")).isEmpty();
    assertThat(problems("jdk", "x86_64;;GLIBC_2.4")).isEmpty();
    assertThat(problems("kafka", "aarch64;;", "x86_64;;")).isEmpty();
  }

  @Test
  void aJdkThatCannotStartIsAnError() {
    Map.of(
            "x86_64;;GLIBC_2.4 GLIBC_2.38", "needs glibc 2.38",
            "aarch64;;GLIBC_2.17", "is for aarch64",
            "x86_64;libz.so.1;", "needs libz.so.1",
            "x86_64;libc.musl-x86_64.so.1;", "needs the C library musl",
            "x86_64;libstdc++.so.6;CXXABI_1.3.9", "needs libstdc++ with CXXABI_1.3.9")
        .forEach((needs, text) ->
            assertThat(problems("jdk", needs))
                .containsExactly("E node1 programs-fit: it.tgz " + text));
  }

  @Test
  void forOtherProgramsAPackageMayStillBringALibraryButNoNewerGlibc() {
    assertThat(problems("kafka", "x86_64;libseccomp.so.2;"))
        .containsExactly("W node1 programs-fit: it.tgz needs libseccomp.so.2");
    assertThat(problems("kafka", "x86_64;libseccomp.so.2;GLIBC_2.38"))
        .containsExactly("E node1 programs-fit: it.tgz needs glibc 2.38");
  }

  @Test
  void unknownLibrariesAreNotMissing() {
    libraries = Libraries.UNKNOWN;

    assertThat(problems("jdk", "x86_64;libstdc++.so.6;CXXABI_1.3.9")).isEmpty();
  }

  private List<String> problems(String name, String... needs) {
    var component = PlanContextBuilder.component(name);
    var host = cluster.host("node1");
    Map<String, ArchiveFile> archives = new HashMap<>(cluster.archives());
    archives.put(
        component.requirements(cluster.inventory(), host).archives().get(0).location(),
        new ArchiveFile(
            "it.tgz",
            "sha256",
            "",
            1,
            1,
            "it",
            Map.of(),
            Stream.of(needs).map(ProgramRequirements::parse).toList()));
    Findings findings = new Findings((any, check) -> false);
    ProgramChecks.check(
        new PlanContext(cluster.inventory(), cluster.planContext().facts(), archives),
        host,
        new ConditionBuilder("node1", host.address(), Map.of()).libraries(libraries).build(),
        List.of(component),
        findings);
    assertThat(findings.all()).hasSize(1);
    return FindingText.problems(findings.all());
  }
}
