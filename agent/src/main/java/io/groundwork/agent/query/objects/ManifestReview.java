package io.groundwork.agent.query.objects;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.KubernetesQuery.Manifest;
import io.groundwork.agent.query.ObjectNote;
import io.groundwork.agent.query.ObjectNote.Kind;
import io.groundwork.agent.query.objects.ObjectChange.Changed;
import io.groundwork.agent.query.objects.ObjectChange.Rejected;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says what applying a manifest would change, what would stop it, and what it would leave. */
public record ManifestReview(Path root, CommandRunner commands, Duration limit) {
  static final String CHANGED_OUTSIDE = "changed outside Groundwork";

  public ClusterAnswer.Differences differences(KubernetesQuery.Differences query)
      throws IOException {
    Manifest manifest = query.manifest();
    ManifestObjects objects = new ManifestObjects(root, commands, manifest, limit);
    List<ObjectChange> changes = objects.changes(objects.compare());
    Difference.Kind kind = manifest.isUsers() ? Difference.Kind.OBJECT : Difference.Kind.VALUES;
    List<Difference> all = new ArrayList<>();
    changes.forEach(each -> all.add(each.difference(kind)));
    String conflicts = conflicts(changes);
    if (!conflicts.isEmpty()) {
      all.add(Difference.described(CHANGED_OUTSIDE, "%s", "as in the inventory", conflicts));
    }
    return new ClusterAnswer.Differences(all);
  }

  public ClusterAnswer.ObjectNotes notes(KubernetesQuery.ReviewManifest query) throws IOException {
    ManifestObjects objects = new ManifestObjects(root, commands, query.manifest(), limit);
    ManifestComparison comparison = objects.compare();
    List<ObjectChange> changes = objects.changes(comparison);
    Map<KubernetesObject.ObjectId, List<FieldPath>> kept = comparison.kept();
    List<ObjectNote> notes = new ArrayList<>();
    for (ObjectChange each : changes) {
      if (each instanceof Rejected rejected && !rejected.isExpected()) {
        notes.add(rejection(rejected));
      } else if (each instanceof Changed change) {
        lostData(query.manifest(), change).ifPresent(notes::add);
        keptFields(change, kept.getOrDefault(each.wanted().id(), List.of())).ifPresent(notes::add);
      }
    }
    comparison
        .controlled()
        .forEach((object, fields) ->
            fields.forEach(
                (field, controller) -> notes.add(controlled(object, field, controller))));
    objects.skippedHooks().forEach(each -> notes.add(hook(each)));
    objects.left(comparison).forEach(each -> notes.add(left(each)));
    List<String> present =
        objects.applied().stream()
            .flatMap(each -> Optional.ofNullable(each.in(comparison.present())).stream())
            .map(KubernetesObject::toString)
            .toList();
    return new ClusterAnswer.ObjectNotes(notes, present, !changes.isEmpty());
  }

  static String conflicts(List<ObjectChange> changes) {
    List<String> all = new ArrayList<>();
    for (ObjectChange each : changes) {
      if (each instanceof Changed change && !change.conflicts().isEmpty()) {
        all.add(change.live().object() + " " + String.join(", ", change.conflicts()));
      }
    }
    return String.join("; ", all);
  }

  static ObjectNote rejection(Rejected rejected) {
    return new ObjectNote(
        rejected.mayPass() ? Kind.REJECTED_FOR_NOW : Kind.REJECTED,
        rejected.named().toString(),
        "is rejected by Kubernetes",
        rejected.rejection().reason(),
        rejected.rejection().nextStep(rejected.named()));
  }

  /** Groundwork's own pods may have the only copy of their data. A user's keep their claims. */
  static Optional<ObjectNote> lostData(Manifest manifest, Changed change) {
    KubernetesObject set = change.live().object();
    if (change.shrinksTo().isEmpty()) {
      return Optional.empty();
    }
    int wanted = change.shrinksTo().getAsInt();
    String what =
        "has %d pods, but the inventory asks for %d".formatted(Changed.replicas(set), wanted);
    if (!manifest.isUsers()) {
      String why = "the others may not have the data of the last ones";
      return Optional.of(
          new ObjectNote(
              Kind.LOSES_DATA,
              set.toString(),
              what,
              why,
              "Move the data, then run kubectl scale."));
    }
    String entry = set.namespace() + "/" + set.name() + "=" + wanted;
    return change.deletesClaimsOfEndedPods() && !manifest.accept().contains(entry)
        ? Optional.of(
            new ObjectNote(
                Kind.LOSES_DATA,
                set.toString(),
                what,
                "whenScaled: Delete would delete the claims of the pods that end, with their data",
                "Set whenScaled: Retain, or add accept: ["
                    + entry
                    + "] to its entry in manifests."))
        : Optional.empty();
  }

  private static Optional<ObjectNote> keptFields(Changed change, List<FieldPath> kept) {
    String names =
        kept.stream()
            .filter(each -> kept.stream().noneMatch(other -> other.contains(each)))
            .map(FieldPath::toString)
            .collect(Collectors.joining(", "));
    return Optional.of(
            new ObjectNote(
                Kind.KEPT_FIELDS,
                change.live().object().toString(),
                "has fields that the file lacks: " + names,
                "they were set by hand before the take-over, and stay",
                "Add them to the file, or delete them with kubectl edit."))
        .filter(note -> !kept.isEmpty());
  }

  private static ObjectNote controlled(String object, FieldPath field, String controller) {
    return new ObjectNote(
        Kind.CONTROLLED_FIELD,
        object,
        "does not get the file's " + field,
        "the controller " + controller + " has set that field, and keeps it",
        "Take the field out of the file. If no controller needs it, set it once with kubectl edit.");
  }

  private static ObjectNote hook(KubernetesObject hook) {
    return new ObjectNote(
        Kind.SKIPPED_HOOK,
        hook.toString(),
        "is not applied",
        "it is a chart's hook for " + hook.hook(),
        "Take it out of the file, or list the chart itself.");
  }

  private static ObjectNote left(KubernetesObject object) {
    return new ObjectNote(
        Kind.LEFT,
        object.toString(),
        "is no longer in the file",
        "it stays, because deleting it can delete data",
        "If it should go, run '%s' on a control plane."
            .formatted(Kubectl.deletion(object.arguments())));
  }
}
