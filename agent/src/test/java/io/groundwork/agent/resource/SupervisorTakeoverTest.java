package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Takes over a broker that is a program of Supervisor. */
class SupervisorTakeoverTest extends TakeoverFixture {
  private static final String MARK = "; Groundwork runs kafka.service instead: ";

  @Test
  void onlyItsOwnSectionBecomesAComment() throws IOException {
    install(Layout.SUPERVISOR);
    assertThat(plan())
        .anyMatch(line -> line.contains("through Supervisor, which kills it after 10 s"));
    apply(turn());
    assertThat(Files.readString(machine.at(FakeSupervisor.FILE)))
        .isEqualTo(
            """
            ; für die Warteschlange
            %1$s[program:kafka]
            %1$scommand=/opt/former/start
            %1$s  --quietly
            %1$sautostart = true

            [program:report]
            command=/opt/report
            autostart=true
            """
                .formatted(MARK));
  }

  @Test
  void aMemberOfAGroupKeepsTheSectionThatTheGroupNeeds() throws IOException {
    install(Layout.SUPERVISOR_GROUP);
    apply(turn());
    assertThat(Files.readString(machine.at(FakeSupervisor.FILE)))
        .contains("\n[program:kafka]\nautostart=false ;", MARK + "autostart = true\n")
        .endsWith("command=/opt/report\nautostart=true\n");
    assertThat(machine.commands).noneMatch(command -> command.contains(" remove "));
  }

  @ParameterizedTest
  @EnumSource(names = {"SUPERVISOR", "SUPERVISOR_GROUP"})
  void supervisorRunsItAgainAfterTheHandBack(Layout layout) throws IOException {
    install(layout);
    apply(turn());
    apply(List.of(HAND_BACK));
    assertThat(former.supervisor.runsBroker()).isTrue();
    assertThat(machine.commands).noneMatch(command -> command.contains("groundwork-former-"));
  }

  @Test
  void aSectionThatComesBackIsDisabledAgain() throws IOException {
    install(Layout.SUPERVISOR);
    apply(turn());
    machine.put(FakeSupervisor.FILE, FakeSupervisor.TEXT);
    assertThat(plan())
        .containsExactly(
            "starter: Supervisor's program kafka (" + FakeSupervisor.FILE + ") -> disabled");
    apply(turn());
    assertThat(plan()).isEmpty();
  }

  @Test
  void ourServiceGoesOnIfSupervisorCouldNotTakeItBack() throws IOException {
    install(Layout.SUPERVISOR);
    apply(turn());

    former.supervisor.answers = false;
    assertThatThrownBy(() -> apply(List.of(HAND_BACK))).hasMessageContaining("does not answer");
    machine.put(FakeSupervisor.FILE, "");
    assertThatThrownBy(() -> apply(List.of(HAND_BACK)))
        .hasMessageContaining("no longer has the section [program:kafka]");

    assertThat(machine.systemd.unit(UNIT).active).isEqualTo("active");
  }
}
