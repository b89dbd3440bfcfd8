package io.groundwork.probe.cluster;

import io.groundwork.agent.query.BackupAnswer;
import io.groundwork.agent.query.KafkaAcl;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Converts between Kafka's ACLs and {@link KafkaAcl}. */
final class AclBindings {
  static final String USER = "User:";
  static final String ANY = "*";

  private AclBindings() {}

  static AclBinding of(KafkaAcl right) {
    boolean isPrefix = right.name().endsWith(ANY) && right.name().length() > 1;
    String name = isPrefix ? right.name().substring(0, right.name().length() - 1) : right.name();
    return new AclBinding(
        new ResourcePattern(
            ResourceType.valueOf(right.type()),
            name,
            isPrefix ? PatternType.PREFIXED : PatternType.LITERAL),
        new AccessControlEntry(
            USER + right.user(),
            ANY,
            AclOperation.valueOf(right.operation()),
            right.isDenied() ? AclPermissionType.DENY : AclPermissionType.ALLOW));
  }

  static AclBinding of(BackupAnswer.Acl acl) {
    return new AclBinding(
        new ResourcePattern(
            ResourceType.valueOf(acl.resourceType()),
            acl.name(),
            PatternType.valueOf(acl.patternType())),
        new AccessControlEntry(
            acl.principal(),
            acl.host(),
            AclOperation.valueOf(acl.operation()),
            AclPermissionType.valueOf(acl.permission())));
  }

  static BackupAnswer.Acl saved(AclBinding acl) {
    AccessControlEntry entry = acl.entry();
    ResourcePattern pattern = acl.pattern();
    return new BackupAnswer.Acl(
        entry.permissionType().name(),
        entry.principal(),
        entry.host(),
        entry.operation().name(),
        pattern.resourceType().name(),
        pattern.patternType().name(),
        pattern.name());
  }

  /** Returns the name of the user; the whole principal if it has another type. */
  static String user(AclBinding acl) {
    String principal = acl.entry().principal();
    return principal.startsWith(USER) ? principal.substring(USER.length()) : principal;
  }

  static KafkaAcl right(AclBinding acl, String name) {
    return new KafkaAcl(
        user(acl), acl.entry().operation().name(), acl.pattern().resourceType().name(), name);
  }

  /** Describes an ACL like {@link KafkaAcl#text}, with what only others use at the end. */
  static String describe(AclBinding acl) {
    AccessControlEntry entry = acl.entry();
    boolean isPrefix = acl.pattern().patternType() == PatternType.PREFIXED;
    return right(acl, acl.pattern().name() + (isPrefix ? ANY : "")).text()
        + (!isPrefix && acl.pattern().name().matches(".+\\*") ? ", literally" : "")
        + (entry.permissionType() == AclPermissionType.DENY ? ", denied" : "")
        + (entry.host().equals(ANY) ? "" : ", from " + entry.host());
  }
}
