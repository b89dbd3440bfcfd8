package io.groundwork.probe.quorum;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.RegistrationQuery;
import io.groundwork.agent.query.ReplicaQuery;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.errors.ControllerIdNotRegisteredException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ControllerRegistrationRequestData;
import org.apache.kafka.common.metadata.RegisterControllerRecord;
import org.apache.kafka.common.requests.ControllerRegistrationRequest;

/**
 * Changes what a KRaft cluster stores under the id of a process, which need not run.
 *
 * <p>Kafka raises a feature only if every registered controller supports the new level, also one
 * that was removed years ago. It can unregister a controller only once it has the features of 4.4.
 * The way out is the request with which a controller of the new release would register under that
 * id. The probe sends it, so no process has to run, and a killed run leaves nothing behind.
 */
public final class RegistrationChanges {
  /** The level of metadata.version from which controllers answer an admin client. */
  private static final int CONTROLLERS_ANSWER = 15;

  private static final long PAUSE_MILLIS = 200;

  private final RegistrationQuery.Source source;
  private final ControllerClient client;
  private final QueryDeadline deadline;
  private final RegistrationRecords records;
  private final ClusterAnswer.Registrations stored;

  public RegistrationChanges(
      RegistrationQuery.Source source, ControllerClient client, QueryDeadline deadline)
      throws UnansweredException {
    this.source = source;
    this.client = client;
    this.deadline = deadline;
    this.records = RegistrationRecords.read(source.directory());
    this.stored = records.answer();
  }

  /** Gives a controller's registration the feature levels of the active one. */
  public Answer.Text renewController(int id) throws UnansweredException, InterruptedException {
    int leader = awaitGone(id).leader();
    RegisterControllerRecord former = records.controller(id);
    RegisterControllerRecord active = records.controller(leader);
    if (former == null) {
      return notRegistered(id);
    }
    if (active == null) {
      throw new UnansweredException("the active controller has not registered yet", false);
    }
    var renewed =
        new ControllerRegistrationRequestData()
            .setControllerId(id)
            .setIncarnationId(Uuid.randomUuid());
    for (var each : former.endPoints()) {
      renewed
          .listeners()
          .add(
              new ControllerRegistrationRequestData.Listener()
                  .setName(each.name())
                  .setHost(each.host())
                  .setPort(each.port())
                  .setSecurityProtocol(each.securityProtocol()));
    }
    for (var each : active.features()) {
      renewed
          .features()
          .add(
              new ControllerRegistrationRequestData.Feature()
                  .setName(each.name())
                  .setMinSupportedVersion(each.minSupportedVersion())
                  .setMaxSupportedVersion(each.maxSupportedVersion()));
    }
    var unused =
        ActiveControllerRequest.send(
            source.controllers(), new ControllerRegistrationRequest.Builder(renewed), deadline);
    return new Answer.Text("the registration of controller " + id + " is renewed");
  }

  /** Deletes a controller's settings, and its registration if Kafka can. */
  public Answer.Text forgetController(int id) throws UnansweredException, InterruptedException {
    Answer.Quorum unusedQuorum = awaitGone(id);
    if (!stored.brokers().contains(id)) {
      deleteSettings(id, settings(id));
    }
    KafkaFuture<Void> done = client.admin().unregisterController(id).all();
    try {
      AdminFutures.await(
          done,
          "unregistering controller " + id,
          ControllerIdNotRegisteredException.class,
          deadline);
    } catch (UnansweredException e) {
      if (!isUnsupported(done)) {
        throw e;
      }
      return new Answer.Text(
          "Kafka keeps the registration of controller "
              + id
              + " until it has the features of 4.4; install takes care of it when it raises them");
    }
    return notRegistered(id);
  }

  /** Older software lacks the request, and newer software refuses it with older features. */
  private static boolean isUnsupported(KafkaFuture<Void> request) {
    return request
        .toCompletionStage()
        .handle((none, error) ->
            error != null && ClientErrors.root(error) instanceof UnsupportedVersionException)
        .toCompletableFuture()
        .getNow(false);
  }

  private static Answer.Text notRegistered(int id) {
    return new Answer.Text("controller " + id + " is not registered");
  }

  /** Deletes all settings of a broker. */
  public Answer.Text deleteBrokerSettings(int id) throws UnansweredException, InterruptedException {
    List<String> names = settings(id);
    if (names.isEmpty()) {
      return new Answer.Text("broker " + id + " has no settings of its own");
    }
    boolean isPossible =
        stored.brokers().contains(id) && stored.metadataVersion() >= CONTROLLERS_ANSWER;
    if (isPossible) {
      Answer.Quorum unused = quorum();
      deleteSettings(id, names);
    }
    return new Answer.Text((isPossible ? "deleted: " : "Kafka keeps ") + String.join(", ", names));
  }

  /** Takes back Groundwork's cordons, except those of some brokers. */
  public Answer.Text liftCordons(List<Integer> kept)
      throws UnansweredException, InterruptedException {
    List<Integer> lifted = stored.cordoned().stream().filter(id -> !kept.contains(id)).toList();
    for (int id : lifted) {
      Answer.Quorum unused = quorum();
      deleteSettings(id, List.of(ReplicaQuery.Cordon.SETTING, ReplicaQuery.Cordon.MARK));
    }
    return new Answer.Text(lifted.isEmpty() ? "there were none" : "of the brokers " + lifted);
  }

  private List<String> settings(int id) {
    return stored.settings().getOrDefault(id, List.of());
  }

  private void deleteSettings(int id, List<String> names)
      throws UnansweredException, InterruptedException {
    if (names.isEmpty()) {
      return;
    }
    List<AlterConfigOp> deletions =
        names.stream()
            .map(
                name -> new AlterConfigOp(new ConfigEntry(name, null), AlterConfigOp.OpType.DELETE))
            .toList();
    var node = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id));
    AdminFutures.await(
        client.admin().incrementalAlterConfigs(Map.of(node, deletions)).all(),
        "deleting the settings of node " + id,
        BrokerIdNotRegisteredException.class,
        deadline);
  }

  /** Also finds the client that reaches the active controller. */
  private Answer.Quorum quorum() throws UnansweredException, InterruptedException {
    return new QuorumChanges(client, deadline).read();
  }

  /**
   * Waits until a controller has stopped, because a running one registers again. Kafka itself would
   * unregister a voter, too.
   */
  private Answer.Quorum awaitGone(int id) throws UnansweredException, InterruptedException {
    while (true) {
      Answer.Quorum quorum = quorum();
      if (quorum.voters().stream().anyMatch(each -> each.id() == id)) {
        throw new UnansweredException("controller " + id + " is a voter", true);
      }
      // A broker that has got the id follows the metadata under it.
      if (stored.brokers().contains(id) || !quorum.isFollowedBy(id)) {
        return quorum;
      }
      if (deadline.remainingMillis() < deadline.totalMillis() / 2) {
        throw new UnansweredException(
            "controller "
                + id
                + " has no vote, but still runs. Stop it, or add it to the inventory",
            true);
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
  }
}
