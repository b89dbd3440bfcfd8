package io.groundwork.agent.mirror;

import io.groundwork.agent.query.MirrorAnswer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A reason why a mirror must not start or change. The review reports it, and the resource refuses
 * for the same reasons, because the clusters can change after the plan.
 */
public record MirrorConflict(String seen, String why, String next) {
  /**
   * Compares a mirror with what its clusters hold.
   *
   * @param source null if it has not answered
   */
  public static List<MirrorConflict> find(
      MirrorSelection wanted, MirrorAnswer.@Nullable Source source, MirrorAnswer.Target target) {
    List<MirrorConflict> found = new ArrayList<>();
    MirrorRecord stored = target.mirrors().get(wanted.name());
    if (stored != null && !stored.prefix().equals(wanted.prefix())) {
      return List.of(
          copiesAgain(
              wanted.name(),
              "names has changed from " + (stored.prefix().isEmpty() ? "same" : "prefixed"),
              "the copies would lie in other topics, and the mirror would continue there at its present offsets"));
    }
    if (source != null) {
      compareClusters(wanted, source, target, found);
    }
    if (found.isEmpty() && !target.foreignTopics().isEmpty()) {
      found.add(
          new MirrorConflict(
              "this cluster has messages of its own in " + target.foreignTopics(),
              "the mirror would mix its copies with them",
              "Delete these topics here with 'groundwork remove --topic', name them in exclude, or set names: prefixed."));
    }
    return found;
  }

  private static void compareClusters(
      MirrorSelection wanted,
      MirrorAnswer.Source source,
      MirrorAnswer.Target target,
      List<MirrorConflict> found) {
    if (source.clusterId().equals(target.clusterId())) {
      found.add(
          new MirrorConflict(
              "its source is this cluster itself, with the id " + source.clusterId(),
              "it would copy its own copies",
              "Correct 'from'."));
      return;
    }
    for (MirrorRecord other : target.mirrors().values()) {
      boolean hasSameSource = other.origin().clusterId().equals(source.clusterId());
      if (other.name().equals(wanted.name())) {
        if (!hasSameSource && other.origin().isKnown()) {
          found.add(
              copiesAgain(
                  other.name(),
                  "its source is now the cluster "
                      + source.clusterId()
                      + ", and was "
                      + other.origin().clusterId(),
                  "the stored offsets mean nothing there, and the messages of both would mix"));
        }
      } else if (!target.mirrors().containsKey(wanted.name())
          && hasSameSource
          && other.topics().overlaps(wanted.topics())) {
        found.add(
            copiesAgain(
                other.name(),
                "the mirror " + other.name() + " has copied the same topics from the same cluster",
                "under a new name, a mirror copies everything again"));
      } else if (other.failover() == null && other.selection().copies().overlaps(wanted.copies())) {
        found.add(
            new MirrorConflict(
                "the mirror " + other.name() + " writes to the same topics",
                "their messages would mix",
                "Select other topics, or run 'groundwork remove --mirror " + other.name() + "'."));
      }
    }
    for (MirrorRecord back : source.mirrors()) {
      if (back.failover() == null
          && back.origin().clusterId().equals(target.clusterId())
          && back.selection().copies().overlaps(wanted.topics())
          && wanted.copies().overlaps(back.topics())) {
        found.add(
            new MirrorConflict(
                "the source copies the same topics from this cluster, with its mirror "
                    + back.name(),
                "each message would go round for ever",
                "End that mirror first, with 'groundwork failover' or 'groundwork remove --mirror' in the source."));
      }
    }
  }

  private static MirrorConflict copiesAgain(String mirror, String seen, String why) {
    return new MirrorConflict(
        seen,
        why,
        "Undo the edit. To copy everything again, run 'groundwork remove --mirror "
            + mirror
            + "' first, and delete the copied topics.");
  }

  @Override
  public String toString() {
    return seen + ": " + why + ". " + next;
  }
}
