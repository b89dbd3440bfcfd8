package io.groundwork.controller.component.kafka;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.Setting;
import io.groundwork.agent.query.Answer.Setting.Source;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PropertiesFormat;
import io.groundwork.controller.component.kafka.PropertyOverrides.OverridingValue;
import io.groundwork.controller.component.kafka.broker.BrokerService;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaFeatures;
import io.groundwork.controller.component.kafka.cluster.MinInsyncReplicas;
import io.groundwork.controller.component.kafka.cluster.MissingAnswer;
import io.groundwork.controller.component.kafka.controller.ControllerProperties;
import io.groundwork.controller.component.kafka.partitions.StoredSettingCommand;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares the properties that the inventory sets with the values that the running brokers or
 * controllers report. Settings that are stored in the cluster take precedence over their files.
 *
 * <p>They are reported, and never removed: a stored retention may be what keeps messages.
 */
final class ValuesInForce {
  private static final String SUBJECT = "the values in force";
  private static final int CONFIGS_MILLIS = 8000;

  private final PlanContext planContext;
  private final Brokers brokers;
  private final String component;

  /**
   * A broker or controller.
   *
   * @param wanted the lines of its file that the inventory sets
   */
  private record Member(
      String component,
      Host host,
      int id,
      String servers,
      boolean isListening,
      Map<String, String> wanted) {
    boolean isBroker() {
      return component.equals(Broker.NAME);
    }

    @Override
    public String toString() {
      return (isBroker() ? "broker " : "controller ") + id;
    }
  }

  ValuesInForce(PlanContext planContext, Brokers brokers, String component) {
    this.planContext = planContext;
    this.brokers = brokers;
    this.component = component;
  }

  void check(NodeQueries nodeQueries, Findings findings) {
    List<Member> running = new ArrayList<>();
    for (Member member : members()) {
      if (member.isListening()) {
        running.add(member);
      } else {
        findings.add(LiveChecks.noAnswer(member.host().name(), SUBJECT, member + " does not run"));
      }
    }
    if (running.isEmpty() || areControllersMute(nodeQueries)) {
      return;
    }
    QueryResult<Answer.Settings> settings = ask(running, nodeQueries);
    if (!settings.isAnswered()) {
      findings.add(LiveChecks.noAnswer(null, SUBJECT, settings.why()));
      return;
    }
    for (Member member : running) {
      List<Setting> reported = settings.answer().byNode().get(member.id());
      if (reported == null) {
        findings.add(
            MissingAnswer.finding(
                member.host().name(), SUBJECT, settings.answer().failures().get(member.id())));
      } else {
        PropertyOverrides.find(member.wanted(), reported)
            .forEach(value -> findings.add(finding(member, value)));
      }
    }
  }

  /** Checks for static voters in a cluster whose features are too old for them to report values. */
  private boolean areControllersMute(NodeQueries nodeQueries) {
    return component.equals(Controllers.NAME)
        && Controllers.of(planContext).orElseThrow().isStatic()
        && nodeQueries
            .ask(
                brokers.queryHost(),
                new KafkaQuery.ClusterSettings(brokers.servers(), CONFIGS_MILLIS))
            .matches(all -> all.level(KafkaFeatures.METADATA) < KafkaFeatures.CONTROLLERS_ANSWER);
  }

  private QueryResult<Answer.Settings> ask(List<Member> running, NodeQueries nodeQueries) {
    List<Integer> ids = running.stream().map(Member::id).toList();
    if (component.equals(Broker.NAME)) {
      return nodeQueries.ask(
          brokers.queryHost(),
          new KafkaQuery.Settings(brokers.servers(), false, ids, CONFIGS_MILLIS));
    }
    Controllers controllers = Controllers.of(planContext).orElseThrow();
    return nodeQueries.ask(
        controllers.queryHost(),
        new KafkaQuery.Settings(controllers.servers(), true, ids, CONFIGS_MILLIS));
  }

  /** Returns the reachable members for which the inventory sets properties. */
  private List<Member> members() {
    Stream<Member> all =
        component.equals(Broker.NAME)
            ? brokers.reachable().stream().map(this::member)
            : Controllers.of(planContext).stream()
                .flatMap(c -> c.separate().stream())
                .map(this::member);
    return all.filter(member -> !member.wanted().isEmpty()).toList();
  }

  private Member member(Broker broker) {
    Map<String, String> wanted = new TreeMap<>(broker.settings().properties());
    if (!wanted.isEmpty()) {
      // Groundwork adds its own listeners to some values.
      Properties file =
          PropertiesFormat.parse(
              BrokerService.of(planContext, brokers).text(broker, brokers.protocol().first()));
      wanted.keySet().retainAll(file.stringPropertyNames());
      wanted.replaceAll(file::getProperty);
    }
    return new Member(
        Broker.NAME,
        broker.host(),
        broker.id(),
        broker.servers(),
        broker.process().isListening(),
        wanted);
  }

  /** A controller gets some of the brokers' properties, too. */
  private Member member(Controller controller) {
    Map<String, String> shared =
        Controllers.kafka(planContext.inventory(), controller.host()).properties();
    Map<String, String> wanted = new TreeMap<>(ControllerProperties.lines(planContext, controller));
    wanted
        .keySet()
        .removeIf(name ->
            !shared.containsKey(name) && !controller.settings().properties().containsKey(name));
    return new Member(
        Controllers.NAME,
        controller.host(),
        controller.id(),
        controller.servers(),
        controller.process().isListening(),
        wanted);
  }

  private Finding finding(Member member, OverridingValue value) {
    Setting setting = value.setting();
    String host = setting.source() == Source.CLUSTER ? null : member.host().name();
    String place =
        switch (setting.source()) {
          case NODE -> "is stored for " + member;
          case CLUSTER -> "is stored for the whole cluster";
          case START -> "is what " + member + " was started with";
        };
    String seen =
        setting.value() == null
            ? "a hidden value of "
                + setting.name()
                + " "
                + place
                + ", but the inventory sets "
                + value.property()
            : setting.name()
                + "="
                + setting.value()
                + " "
                + place
                + ", but the inventory has "
                + value.property()
                + "="
                + value.wanted();
    if (setting.source() == Source.START) {
      return new Finding(
          host,
          KafkaChecklist.VALUES_IN_FORCE,
          Level.WARNING,
          seen,
          "the inventory's value is not in force",
          "Run 'groundwork install'. If the value stays, see whether a drop-in overrides it: systemctl cat "
              + component,
          true);
    }
    String why = "this is drift: a stored setting takes precedence over the inventory";
    if (host == null
        && brokers.all().get(0).settings().isKafka4()
        && setting.name().equals(MinInsyncReplicas.SETTING)) {
      // Kafka 4 needs this one for the whole cluster, so install stores it.
      String stored =
          brokers.brokerOn(brokers.queryHost()).settings().properties().get(setting.name());
      boolean isFixed = value.wanted().equals(stored);
      String action =
          isFixed
              ? "Run 'groundwork install'."
              : "Set it only under components.kafka.properties: Kafka 4 has one value for all.";
      return new Finding(
          null, KafkaChecklist.VALUES_IN_FORCE, Level.ERROR, seen, why, action, isFixed);
    }
    String first =
        value.isInstalled()
            ? ""
            : "First run 'groundwork install', or the value of the last start applies. ";
    Member through = host == null ? member(brokers.brokerOn(brokers.queryHost())) : member;
    return Finding.error(
        host, KafkaChecklist.VALUES_IN_FORCE, seen, why, first + removal(through, setting));
  }

  /** Returns the advice with the command that removes a stored setting. */
  private static String removal(Member through, Setting setting) {
    return "To remove it, run as root on "
        + through.host().name()
        + ": "
        + new StoredSettingCommand(through.component(), through.servers())
            .delete(through.id(), setting);
  }
}
