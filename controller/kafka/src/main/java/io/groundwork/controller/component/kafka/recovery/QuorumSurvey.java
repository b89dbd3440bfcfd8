package io.groundwork.controller.component.kafka.recovery;

import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.query.DamagedFiles.Part;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.resource.FilesSetAside;
import io.groundwork.agent.resource.MetadataReplaced;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The copies of a quorum's metadata on the hosts that answer, and what follows from them.
 *
 * <p>The newest copy has the highest epoch, and then the highest offset: a longer log with a lower
 * epoch is a branch that the quorum has abandoned. Every voter that answers gets it, and these must
 * be a majority. So those that are gone can never elect a leader among themselves.
 */
public record QuorumSurvey(MetadataQuorum quorum, List<SurvivingCopy> copies) {

  /**
   * How many epochs the recovered quorum skips. A member that is gone may have seen some that no
   * survivor has. If they were used again, its log would pass for the same as the others'.
   */
  private static final int SKIPPED_EPOCHS = 1000;

  public Optional<SurvivingCopy> newest() {
    return newest(copies);
  }

  /** Among equals, a member need not copy from a broker, and a log is better than none. */
  private Optional<SurvivingCopy> newest(List<SurvivingCopy> among) {
    return among.stream()
        .filter(each -> quorum.problem(each) == null)
        .max(
            Comparator.comparing(SurvivingCopy::end)
                .thenComparing(each -> quorum.members().contains(each.holder()))
                .thenComparingInt(each -> each.copy().files().size()));
  }

  /** Returns the voters, also those that are gone. */
  public List<CopyHolder> voters() {
    return newest().map(each -> quorum.voters(each.copy())).orElse(quorum.members());
  }

  /** Returns the copies of the voters that answer. */
  public List<SurvivingCopy> ofVoters() {
    List<CopyHolder> voters = voters();
    return copies.stream().filter(each -> voters.contains(each.holder())).toList();
  }

  /** Returns those of them that could start and vote as they are. */
  public List<SurvivingCopy> intact() {
    return newest().stream()
        .flatMap(newest ->
            ofVoters().stream()
                .filter(each -> isWhole(each) && quorum.canVote(each, newest.copy())))
        .toList();
  }

  private boolean isWhole(SurvivingCopy member) {
    return quorum.problem(member) == null && member.damage().isEmpty();
  }

  /** Returns the copy that the intact voters would elect. */
  public Optional<SurvivingCopy> newestIntact() {
    return newest(intact());
  }

  public boolean isMajority(Collection<?> members) {
    return Quorum.of(voters()).isMajority(members.size());
  }

  /** Returns the voters that get the newest copy in place of what they have. */
  public List<CopyHolder> receivers() {
    LogEnd end = newest().orElseThrow().end();
    return ofVoters().stream()
        .filter(each -> !isWhole(each) || !each.end().equals(end))
        .map(SurvivingCopy::holder)
        .toList();
  }

  /**
   * Returns what a voter's data becomes.
   *
   * @param label names the place of what is set aside
   */
  public MetadataReplaced replacement(SurvivingCopy voter, String label) {
    CopyHolder member = voter.holder();
    var newest = newest().orElseThrow().copy();
    List<Part> folders = receivers().contains(member) ? quorum.folders(member) : List.of();
    int epoch = copies.stream().mapToInt(each -> each.copy().knownEpoch()).max().orElseThrow();
    Map<String, String> files =
        new LinkedHashMap<>(quorum.epochFiles(member, newest, epoch + SKIPPED_EPOCHS));
    Set<Part> replaced = new LinkedHashSet<>();
    // The identity goes first and comes last, so that it never vouches for other data.
    quorum
        .identity(member, newest)
        .ifPresent(identity -> {
          replaced.add(identity.getKey());
          files.put(identity.getKey().path(), identity.getValue());
        });
    replaced.addAll(folders);
    voter.damage().stream()
        .flatMap(file -> file.parts().stream().filter(part -> part.path().equals(file.path())))
        .forEach(replaced::add);
    String user = member.component().equals(Controllers.NAME) ? Broker.NAME : member.component();
    return new MetadataReplaced(
        user, new FilesSetAside(member.unit(), List.copyOf(replaced), label), folders, files);
  }

  /** Says what a process has. */
  public String describe(SurvivingCopy survivor) {
    String problem = quorum.problem(survivor);
    return problem != null
        ? "no copy of the metadata: " + problem
        : "its metadata end at "
            + quorum.describe(survivor.end())
            + survivor.damage().stream()
                .map(file -> "; " + file.path() + " " + file.problem())
                .collect(Collectors.joining());
  }
}
