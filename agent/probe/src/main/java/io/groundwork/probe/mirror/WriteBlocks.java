package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.mirror.WriteBlock;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Stores blocks of writes among the rights of a cluster. For each pattern, one entry denies writing
 * to all users. A second one denies it to a user that does not exist, whose name is that of the
 * block. It tells the first from an entry that an operator has made.
 */
public record WriteBlocks(Admin admin, QueryDeadline deadline) {
  private static final String EVERYONE = "User:*";
  private static final String LABEL = "User:groundwork-block:";

  /** Returns the entries that belong to no block. */
  public static List<AclBinding> without(Collection<AclBinding> all) {
    Set<AclBinding> own = new HashSet<>();
    for (AclBinding label : labels(all)) {
      own.add(label);
      own.add(denial(label.pattern(), EVERYONE));
    }
    return all.stream().filter(entry -> !own.contains(entry)).toList();
  }

  private static List<AclBinding> labels(Collection<AclBinding> all) {
    return all.stream().filter(each -> each.entry().principal().startsWith(LABEL)).toList();
  }

  public MirrorAnswer.Blocks read() throws UnansweredException, InterruptedException {
    Map<String, SortedSet<String>> patterns = new TreeMap<>();
    for (AclBinding label : labels(entries())) {
      patterns
          .computeIfAbsent(
              label.entry().principal().substring(LABEL.length()), name -> new TreeSet<>())
          .add(text(label.pattern()));
    }
    List<WriteBlock> blocks = new ArrayList<>();
    patterns.forEach(
        (name, topics) -> blocks.add(new WriteBlock(name, new NamePatterns(List.copyOf(topics)))));
    return new MirrorAnswer.Blocks(blocks);
  }

  /** Returns a pattern as the inventory writes it. */
  static String text(ResourcePattern pattern) {
    return pattern.name() + (pattern.patternType() == PatternType.PREFIXED ? "*" : "");
  }

  /**
   * Creates the labels first, so that a killed run leaves no denial that looks like an operator's.
   */
  public Answer.Text set(String name, MirrorSelection selection)
      throws UnansweredException, InterruptedException {
    List<AclBinding> operators = without(entries());
    Set<String> denied = patterns(selection);
    List<ResourcePattern> patterns =
        denied.stream()
            .map(WriteBlocks::resource)
            .filter(each -> !operators.contains(denial(each, EVERYONE)))
            .toList();
    for (String user : List.of(LABEL + name, EVERYONE)) {
      List<AclBinding> entries = patterns.stream().map(pattern -> denial(pattern, user)).toList();
      Void unused = AdminFutures.get(admin.createAcls(entries).all(), "denying writes", deadline);
    }
    return new Answer.Text("no user may write to " + NameSample.of(denied));
  }

  public MirrorAnswer.BlockScope scope(MirrorSelection selection)
      throws UnansweredException, InterruptedException {
    Set<String> denied = patterns(selection);
    NamePatterns covered = new NamePatterns(List.copyOf(denied));
    return new MirrorAnswer.BlockScope(
        NameSample.of(denied),
        NameSample.of(
            selection.topics().all().stream()
                .filter(each -> selection.hasTopic(each) && !covered.matches(each))
                .toList()));
  }

  /**
   * An ACL has no exceptions. So a pattern that also has topics which are not copied, such as
   * Connect's or the excluded ones, is replaced by names.
   */
  private Set<String> patterns(MirrorSelection selection)
      throws UnansweredException, InterruptedException {
    Set<String> topics = AdminFutures.get(admin.listTopics().names(), "listing topics", deadline);
    Set<String> patterns = new TreeSet<>();
    for (String pattern : selection.topics().all()) {
      NamePatterns own = new NamePatterns(List.of(pattern));
      List<String> matching = topics.stream().filter(own::matches).toList();
      if (pattern.equals("*")
          || own.overlaps(selection.exclude())
          || !matching.stream().allMatch(selection::hasTopic)) {
        matching.stream().filter(selection::hasTopic).forEach(patterns::add);
      } else {
        patterns.add(pattern);
      }
    }
    return patterns;
  }

  private static ResourcePattern resource(String pattern) {
    return new ResourcePattern(
        ResourceType.TOPIC,
        NamePatterns.stem(pattern),
        NamePatterns.isPrefix(pattern) ? PatternType.PREFIXED : PatternType.LITERAL);
  }

  /** Keeps a denial that another block needs, too. */
  public Answer.Text lift(String name) throws UnansweredException, InterruptedException {
    Map<Boolean, List<AclBinding>> labels =
        labels(entries()).stream()
            .collect(
                Collectors.partitioningBy(each -> each.entry().principal().equals(LABEL + name)));
    List<AclBinding> own = labels.getOrDefault(true, List.of());
    Set<ResourcePattern> needed =
        labels.getOrDefault(false, List.of()).stream()
            .map(AclBinding::pattern)
            .collect(Collectors.toSet());
    delete(
        own.stream()
            .map(AclBinding::pattern)
            .filter(each -> !needed.contains(each))
            .map(each -> denial(each, EVERYONE))
            .toList());
    delete(own);
    return new Answer.Text("the deny-write ACL " + name + " is removed");
  }

  private void delete(List<AclBinding> entries) throws UnansweredException, InterruptedException {
    if (!entries.isEmpty()) {
      Collection<AclBinding> unused =
          AdminFutures.get(
              admin.deleteAcls(entries.stream().map(AclBinding::toFilter).toList()).all(),
              "allowing writes",
              deadline);
    }
  }

  private Collection<AclBinding> entries() throws UnansweredException, InterruptedException {
    return AdminFutures.get(
        admin.describeAcls(AclBindingFilter.ANY).values(), "listing ACLs", deadline);
  }

  private static AclBinding denial(ResourcePattern pattern, String user) {
    return new AclBinding(
        pattern, new AccessControlEntry(user, "*", AclOperation.WRITE, AclPermissionType.DENY));
  }
}
