package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a cluster's hosts: the stage that the members were started in, and whether keys that
 * they accept must be retired.
 *
 * <p>Components always configure the present stage, so a retirement that is due never stands in the
 * way of another change. A command carries it out by planning with {@link #nextStage()}, twice:
 * Kafka reads some keys only at its start, and only a restart ends connections that are open.
 */
public final class ClusterKeys {

  private static final Function<PlanContext, ClusterKeys> READ = ClusterKeys::new;

  private final PlanContext planContext;
  private final List<Host> members;
  private final List<Started> started = new ArrayList<>();
  private final RetiredKeys retired;
  private final RefusedKeys refused;
  private final KeyStage stage;

  record Started(Host host, String service, StartedKeys keys) {}

  /** Why members must stop accepting keys. */
  public enum Reason {
    /** The inventory asks for it. */
    RENEWAL("the keys from before security.renewal was raised are still valid"),
    HOST_LEFT("the old key of a host that was removed or rebuilt is still valid"),
    /** Only some services must restart: they use a retired key, or do not read the list yet. */
    SINGLE_KEY(HOST_LEFT.text),
    FIRST_TIME(
        "all keys that the cluster ever had are still valid, also those of former hosts and users"),
    UNFINISHED("the old keys are still valid, because their retirement has not finished");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    /** Says which keys are still valid. */
    public String text() {
      return text;
    }
  }

  private ClusterKeys(PlanContext planContext) {
    this.planContext = planContext;
    this.members = EncryptedServices.hosts(planContext.inventory());
    for (Host host : members) {
      for (String service : EncryptedServices.started(planContext, host)) {
        started.add(
            new Started(host, service, StartedKeys.of(host, planContext.facts(host), service)));
      }
    }
    this.retired = RetiredKeys.of(planContext);
    this.refused = new RefusedKeys(planContext, retired, started);
    // The most advanced stage, so that an interrupted rolling restart continues.
    this.stage =
        started.stream()
            .map(each -> each.keys().stage())
            .max(KeyStage.ORDER)
            .orElseGet(this::firstStage);
    started.removeIf(refused::isRefused);
  }

  public static ClusterKeys of(PlanContext planContext) {
    return planContext.once(READ);
  }

  KeyStage stage() {
    return stage;
  }

  RefusedKeys refused() {
    return refused;
  }

  /** Encryption that is switched on again must not return to a generation that was retired. */
  private KeyStage firstStage() {
    CredentialRecord record = CredentialRecord.of(planContext);
    return new KeyStage(
        new KeyGeneration(
            Math.max(retired.lastGeneration() + 1, record.generation()),
            Math.max(Credentials.listedRenewal(planContext.inventory()), record.renewal())),
        null);
  }

  /** Returns the security.renewal of the oldest keys that members accept; 1 in a new cluster. */
  int startedRenewal() {
    return started.isEmpty() ? 1 : Math.max(1, stage.oldest().renewal());
  }

  /** A host from another cluster may have recorded a higher generation than this one has had. */
  private KeyGeneration generationAfter(int number) {
    return new KeyGeneration(Math.max(number, retired.lastGeneration()) + 1, highestRenewal());
  }

  /**
   * A recorded renewal counts whatever the inventory says, because its run may have been killed.
   * One from before the first record does not: it may be that of a worker, which renewed no key.
   */
  private int highestRenewal() {
    Credentials credentials = Credentials.of(planContext);
    return credentials.renewal() > credentials.installed().base()
        ? credentials.renewal()
        : members.stream().mapToInt(ClusterKeys::renewal).max().orElse(1);
  }

  /** Keys that complete a recorded renewal count as its own, so listing it restarts nothing. */
  private int renewalOfNextKey(Host host) {
    int highest = highestRenewal();
    return highest > stage.used().renewal()
            && highest > Credentials.listedRenewal(planContext.inventory())
        ? highest
        : renewal(host);
  }

  private static int renewal(Host host) {
    return SecuritySettings.of(host).renewal();
  }

  /** Returns the lines that the unit of a service with encrypted connections needs. */
  public List<String> unitLines(Host host, String service) {
    return stage.equals(KeyStage.DIRECT) ? List.of() : List.of(planned(host, service).line());
  }

  /** Returns the keys that a service has. One that need not restart keeps those of its start. */
  StartedKeys planned(Host host, String service) {
    if (stage.equals(KeyStage.DIRECT)) {
      return new StartedKeys(stage, renewal(host), 1, false);
    }
    StartedKeys own =
        withPresentKeys()
            .filter(each -> each.host().name().equals(host.name()))
            .filter(each -> each.service().equals(service))
            .map(Started::keys)
            .findFirst()
            .orElse(null);
    return own != null && own.stage().equals(stage)
        ? new StartedKeys(
            stage, own.renewal(), own.number(), own.readsList() && canReadList(service))
        : newest(host, service, stage, own == null ? renewal(host) : own.renewal());
  }

  private StartedKeys newest(Host host, String service, KeyStage in, int renewal) {
    return new StartedKeys(in, renewal, refused.presentNumber(host.name()), canReadList(service));
  }

  /** Checks whether the key of one host can be locked out without new keys for all. */
  boolean refusesSingleKeys() {
    return services().stream().allMatch(this::canReadList);
  }

  private boolean canReadList(String service) {
    return EncryptedServices.refusesSingleKeys(planContext.inventory(), service);
  }

  /** Checks whether keys of single hosts are retired in a generation that members accept. */
  boolean hasRetiredHostKeys() {
    return !started.isEmpty() && retired.numberedIn() >= Math.max(1, stage.oldest().number());
  }

  private Stream<Started> withPresentKeys() {
    return started.stream().filter(each -> each.keys().stage().used().equals(stage.used()));
  }

  /** Returns why keys that members accept must be retired; null if there are none. */
  public @Nullable Reason due() {
    if (started.isEmpty() || !SecuritySettings.wanted(planContext.inventory()).isEncrypted()) {
      return null;
    }
    if (stage.equals(KeyStage.DIRECT)) {
      return Reason.FIRST_TIME;
    }
    if (highestRenewal() > stage.used().renewal()
        || withPresentKeys().anyMatch(each -> each.keys().renewal() < renewal(each.host()))) {
      return Reason.RENEWAL;
    }
    boolean hasLostKey = retired.numberedIn() >= stage.used().number();
    if (retired.generation() >= stage.used().number() || (hasLostKey && !refusesSingleKeys())) {
      return Reason.HOST_LEFT;
    }
    if (stage.former() != null || isRestarting()) {
      return Reason.UNFINISHED;
    }
    return hasLostKey && !hostsToRestart().isEmpty() ? Reason.SINGLE_KEY : null;
  }

  /** Returns the hosts with a service that uses a retired key, or reads no list of refused keys. */
  List<String> hostsToRestart() {
    return started.stream()
        .filter(each ->
            !each.keys().equals(newest(each.host(), each.service(), stage, each.keys().renewal())))
        .map(each -> each.host().name())
        .distinct()
        .toList();
  }

  /** Checks whether the members that were reached refuse all retired keys. */
  public boolean areRetiredKeysRefused() {
    return due() == null && outdatedLists().isEmpty();
  }

  /** Returns the lists that lack a retired key, with the content that they need, by host. */
  Map<String, List<Resource>> outdatedLists() {
    return hasRetiredHostKeys() && SecuritySettings.wanted(planContext.inventory()).isEncrypted()
        ? refused.outdatedLists()
        : Map.of();
  }

  /** Checks whether some services have not restarted into the present stage yet. */
  public boolean isRestarting() {
    return started.stream().anyMatch(each -> !each.keys().stage().equals(stage));
  }

  /** Checks whether hosts have new keys, while members still accept the old ones. */
  public boolean acceptsFormer() {
    return stage.former() != null;
  }

  /**
   * Returns a context with which components configure the next stage. All members must take part,
   * and none may be {@linkplain #isRestarting() behind}.
   */
  public PlanContext nextStage() {
    KeyGeneration used = stage.used();
    boolean keepsGeneration = due() == Reason.SINGLE_KEY;
    Map<String, Facts> facts = new LinkedHashMap<>(planContext.facts());
    for (Host host : members) {
      facts.computeIfPresent(host.name(), (_, own) -> refused.withCompleteLists(host, own));
    }
    for (Started each : started) {
      StartedKeys next =
          acceptsFormer() || keepsGeneration
              ? newest(each.host(), each.service(), new KeyStage(used, null), each.keys().renewal())
              : newest(
                  each.host(),
                  each.service(),
                  new KeyStage(generationAfter(used.number()), used),
                  renewalOfNextKey(each.host()));
      facts.computeIfPresent(each.host().name(), (name, own) -> next.in(own, each.service()));
    }
    return planContext.withFacts(facts);
  }

  /** Checks whether brokers can refuse keys at all; the preflight checks say why they cannot. */
  public boolean canBeRefused() {
    KafkaTrust trust = KafkaTrust.of(planContext);
    return planContext.hostsWith(EncryptedServices.BROKER).stream()
        .allMatch(broker -> trust.obstacle(broker) == null);
  }

  /** Returns the names of the hosts that have keys. */
  public List<String> members() {
    return members.stream().map(Host::name).toList();
  }

  /** Returns the components that have keys. */
  public Set<String> services() {
    Set<String> services = new TreeSet<>();
    members.forEach(host -> services.addAll(EncryptedServices.of(host)));
    return services;
  }

  /** Checks whether a host has keys that no earlier removal has retired. */
  public boolean areHeldBy(Host host) {
    // The record of its last start outlives a removal, so only a newer key counts.
    boolean hasReturned =
        started.stream()
            .filter(each -> each.host().name().equals(host.name()))
            .filter(each -> each.keys().stage().used().number() > retired.generation())
            .anyMatch(each -> each.keys().number() >= refused.presentNumber(host.name()));
    return !EncryptedServices.of(host).isEmpty()
        && (hasReturned || !retired.removed().contains(host.name()));
  }

  /** Returns the members' record that a host has left for good, with its key. */
  public Resource removalRecord(String host) {
    Set<String> all = new TreeSet<>(retired.removed());
    all.add(host);
    return withoutKeyOf(host).withRemoved(all).file();
  }

  /** Returns a context in which a host's key is retired, so that its services get the next one. */
  public PlanContext withNextKey(String host) {
    return withoutKeyOf(host).in(planContext);
  }

  private RetiredKeys withoutKeyOf(String host) {
    return retired.withNumber(host, refused.presentNumber(host) + 1, stage.used().number());
  }

  /** Returns the record of all that is retired in this context. */
  public Resource record() {
    return retired.file();
  }

  /** Returns the record without removed hosts that are members again; empty if there are none. */
  public Optional<Resource> recordWithoutMembers() {
    Set<String> absent = new TreeSet<>(retired.removed());
    return absent.removeAll(Set.copyOf(members()))
        ? Optional.of(retired.withRemoved(absent).file())
        : Optional.empty();
  }

  /**
   * Refuses properties with which members would restart without their lists, and accept keys again.
   */
  void requireLists(Findings findings) {
    Started losing =
        started.stream()
            .filter(each -> each.keys().readsList() && !canReadList(each.service()))
            .findFirst()
            .orElse(null);
    if (losing != null && hasRetiredHostKeys()) {
      new HostCheck(findings, losing.host().name(), SecurityChecklist.RETIRED_CREDENTIALS)
          .error(
              "a new property takes the place of the classes that refuse the old keys of rebuilt or removed hosts",
              "members would accept these keys again",
              "First install a higher components.security.renewal without that property, such as principal.builder.class. Then add it.");
    }
  }

  /** Warns if members accept keys that must be retired. */
  void check(Findings findings) {
    Reason reason = due();
    if (reason != null) {
      new HostCheck(findings, started.get(0).host().name(), SecurityChecklist.RETIRED_KEYS)
          .warning(
              reason.text(),
              "members refuse them only after rolling restarts",
              "Run install, which carries them out.");
    } else {
      for (String host : outdatedLists().keySet()) {
        new HostCheck(findings, host, SecurityChecklist.RETIRED_KEYS)
            .warning(
                Reason.HOST_LEFT.text(),
                "this host's list of refused keys lacks it",
                "Run install, which completes the list without a restart.");
      }
    }
  }
}
