package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RecordKeeper;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.report.Event;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class RetirementQuestionTest {
  private static final String SENTENCE = "This retires the present password of ann.";

  @Test
  void planNamesAPasswordThatWouldBeRetiredAndInstallAsksBeforeAnyRecord() {
    RunScenario scenario = new RunScenario();
    List<Resource> applied = new CopyOnWriteArrayList<>();
    scenario.host("a", "accounts").onApplied = applied::add;
    Accounts accounts = new Accounts();
    scenario.components.put("accounts", accounts);
    Resource users = RunScenario.file("/etc/users");
    scenario.phase(accounts, "Users", users);
    scenario.differs("accounts", users, "content");

    scenario.run(new PlanCommand());
    assertThat(scenario.events(Event.Note.class)).extracting(Event.Note::text).contains(SENTENCE);
    scenario.run(new InstallCommand(question -> !question.contains(SENTENCE)));
    assertThat(scenario.events(Event.Failed.class))
        .extracting(Event.Failed::what)
        .containsExactly("not confirmed");
    assertThat(applied).isEmpty();
  }

  private static final class Accounts extends FakeComponent implements RecordKeeper {
    Accounts() {
      super("accounts");
    }

    @Override
    public String recordPath() {
      return "/var/lib/groundwork/credentials";
    }

    @Override
    public void checkPlan(
        PlanContext hosts, List<Planned> plan, NodeQueries queries, Findings findings) {}

    @Override
    public List<String> consequences(PlanContext hosts, List<Planned> plan, NodeQueries queries) {
      return List.of(SENTENCE);
    }

    @Override
    public Map<String, Resource> records(
        PlanContext hosts, List<Planned> plan, NodeQueries queries) {
      return Map.of("a", RunScenario.file(recordPath()));
    }
  }
}
