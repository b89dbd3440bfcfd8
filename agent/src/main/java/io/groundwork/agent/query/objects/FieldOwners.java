package io.groundwork.agent.query.objects;

import static io.groundwork.agent.query.objects.JsonValues.list;
import static io.groundwork.agent.query.objects.JsonValues.map;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Says who has set which field of an object, from its {@code managedFields}.
 *
 * <p>The server deletes a field that leaves a manifest only if no other manager has it. So
 * Groundwork takes the manifest's fields away from people's tools. What else these had set goes to
 * the manager {@link #KEPT}, except for the server's defaults, which must end with their parent.
 */
record FieldOwners(KubernetesObject object, List<Manager> managers) {
  private static final String GROUNDWORK = "groundwork";
  private static final String KEPT = "before-groundwork";

  /** Tools that make a whole object from a file. */
  private static final Pattern CREATOR =
      Pattern.compile("kubectl-(client-side-apply|create|replace|last-applied)|before-first-apply");

  /** Tools that people run. A manager is named after its program, or its HTTP user agent. */
  private static final Pattern PERSON =
      Pattern.compile(
          "(?i)kubectl.*|oc|helm|kubeadm|k9s|dashboard|headlamp|node-fetch|Mozilla|curl|Terraform"
              + "|HashiCorp|pulumi.*|OpenAPI-Generator");

  private static final FieldPath ANNOTATIONS =
      new FieldPath(List.of("f:metadata", "f:annotations"));
  private static final FieldPath LAST_APPLIED =
      new FieldPath(List.of("f:metadata", "f:annotations", "f:" + ObjectLines.LAST_APPLIED));

  enum Role {
    GROUNDWORK,
    KEPT,
    CREATOR,
    PERSON,
    CONTROLLER
  }

  /** An entry of {@code managedFields}. */
  private record Manager(String name, Role role, Set<FieldPath> fields, Map<?, ?> entry) {
    static Manager of(Map<?, ?> entry, KubernetesObject object) {
      String name = String.valueOf(entry.get("manager"));
      boolean isApplied = "Apply".equals(entry.get("operation"));
      Role role = PERSON.matcher(name).matches() ? Role.PERSON : Role.CONTROLLER;
      if ("status".equals(entry.get("subresource"))) {
        role = Role.CONTROLLER;
      } else if (name.equals(GROUNDWORK)) {
        role = isApplied ? Role.GROUNDWORK : Role.PERSON;
      } else if (name.equals(KEPT)) {
        role = Role.KEPT;
      } else if (CREATOR.matcher(name).matches() || (isApplied && name.equals("kubectl"))) {
        role = Role.CREATOR;
      }
      Set<FieldPath> fields = FieldPath.read(entry.get("fieldsV1"));
      return new Manager(
          name,
          role,
          role == Role.GROUNDWORK && object.isSecret() ? asData(fields) : fields,
          entry);
    }

    /** Releases up to 1.5.0 applied a Secret's stringData as such, and later ones as data. */
    private static Set<FieldPath> asData(Set<FieldPath> fields) {
      return fields.stream()
          .map(each ->
              each.steps().get(0).equals("f:stringData")
                  ? new FieldPath(List.of("f:data", each.last()))
                  : each)
          .collect(Collectors.toCollection(LinkedHashSet::new));
    }
  }

  static FieldOwners of(KubernetesObject object) {
    List<?> entries = list(object.get("metadata", "managedFields"));
    return new FieldOwners(
        object, entries.stream().map(each -> Manager.of(map(each), object)).toList());
  }

  /** An object without managers gets one for all its fields in a dry run. */
  FieldOwners orAsIn(FieldOwners merged) {
    return managers.isEmpty()
        ? new FieldOwners(
            object, merged.managers.stream().filter(each -> each.role() == Role.CREATOR).toList())
        : this;
  }

  private Set<FieldPath> fields(Predicate<Manager> which) {
    return managers.stream()
        .filter(which)
        .flatMap(each -> each.fields().stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  boolean wasApplied() {
    return !own().isEmpty();
  }

  private Set<FieldPath> own() {
    return fields(manager -> manager.role() == Role.GROUNDWORK);
  }

  /**
   * Removes the fields from a manifest's object that a controller has set to other values.
   *
   * @return the controller's name by field, unless the manifest has only a placeholder there
   */
  Map<FieldPath, String> leaveToControllers(KubernetesObject wanted) {
    Map<FieldPath, String> left = new LinkedHashMap<>();
    Set<FieldPath> own = own();
    Set<FieldPath> all = fields(each -> true);
    for (Manager manager : managers) {
      for (FieldPath field : manager.fields()) {
        Object value = manager.role() == Role.CONTROLLER ? field.in(wanted) : null;
        if (value != null
            && !value.equals(field.in(object))
            && !own.contains(field)
            && !field.steps().get(0).equals("f:status")
            && !Map.of().equals(field.in(object))
            && all.stream().noneMatch(field::contains)) {
          field.removeFrom(wanted);
          if (!List.of("", List.of(), Map.of()).contains(value)
              && !field.last().equals("f:caBundle")) {
            left.put(field, manager.name());
          }
        }
      }
    }
    return left;
  }

  /** Returns the changes that would be undone although their managers must be asked. */
  List<String> conflicts(FieldOwners merged, Set<Role> asked) {
    Set<FieldPath> own = own();
    Set<FieldPath> taken = merged.own();
    taken.removeAll(own);
    taken.removeAll(merged.fields(each -> each.role() != Role.GROUNDWORK));
    List<String> conflicts = new ArrayList<>();
    for (Manager each : managers) {
      if (asked.contains(each.role())) {
        each.fields().stream()
            .filter(taken::contains)
            .forEach(field -> conflicts.add(field + " by " + each.name()));
      }
    }
    return conflicts;
  }

  /** Returns the fields that have left the manifest. */
  Set<FieldPath> dropped(FieldOwners merged) {
    Set<FieldPath> dropped = own();
    Set<FieldPath> wanted = merged.own();
    dropped.removeAll(wanted);
    dropped.removeAll(fields(each -> each.role() == Role.CONTROLLER));
    dropped.removeIf(each -> wanted.stream().anyMatch(each::contains));
    return dropped;
  }

  /**
   * Checks whether the manifest's fields must be taken from others, so that they can be deleted.
   */
  boolean needsTakeOver(FieldOwners merged) {
    return managers.stream().anyMatch(isFormer(merged))
        || (object.isSecret()
            && dropped(merged).stream().anyMatch(each -> each.in(merged.object) instanceof String));
  }

  private Predicate<Manager> isFormer(FieldOwners merged) {
    Set<FieldPath> own = ownIn(merged);
    return each ->
        switch (each.role()) {
          // kubectl itself would delete the fields of the manager that has LAST_APPLIED.
          case CREATOR ->
              each.fields().contains(LAST_APPLIED) || !Collections.disjoint(each.fields(), own);
          case PERSON, KEPT -> !Collections.disjoint(each.fields(), own);
          case GROUNDWORK, CONTROLLER -> false;
        };
  }

  private Set<FieldPath> ownIn(FieldOwners merged) {
    Set<FieldPath> own = own();
    own.addAll(merged.own());
    return own;
  }

  /**
   * Returns the fields that the former managers have set, and the manifest lacks.
   *
   * @param bare the object with only the manifest's fields and the server's defaults
   */
  List<FieldPath> kept(FieldOwners merged, KubernetesObject bare) {
    Set<FieldPath> former = fields(isFormer(merged).or(each -> each.role() == Role.KEPT));
    Set<FieldPath> own = ownIn(merged);
    List<FieldPath> values =
        former.stream()
            .filter(each -> !own.contains(each) && !each.equals(LAST_APPLIED))
            .filter(each -> !Objects.equals(each.in(object), each.in(bare)))
            .filter(each -> former.stream().noneMatch(each::contains))
            .filter(each -> each.in(merged.object) != null && !Map.of().equals(each.in(object)))
            .toList();
    Predicate<FieldPath> isItem =
        each -> each.last().startsWith("k:") && each.in(bare) == null && !own.contains(each);
    return former.stream().filter(isItem.or(values::contains)).toList();
  }

  /** Returns the {@code managedFields} after the take-over. */
  List<Map<?, ?>> takenOver(FieldOwners merged, List<FieldPath> kept) {
    List<Map<?, ?>> entries = new ArrayList<>();
    managers.stream()
        .filter(each -> each.role() != Role.GROUNDWORK && each.role() != Role.KEPT)
        .filter(isFormer(merged).negate())
        .forEach(each -> entries.add(each.entry()));
    entries.add(merged.entry(GROUNDWORK, "Apply", ownIn(merged)));
    // The server ignores a list in which no manager has a field.
    boolean isEmpty = kept.isEmpty() && ownIn(merged).isEmpty();
    entries.add(merged.entry(KEPT, "Update", isEmpty ? List.of(ANNOTATIONS) : kept));
    return entries;
  }

  private Map<?, ?> entry(String manager, String operation, Collection<FieldPath> fields) {
    return Map.of(
        "manager",
        manager,
        "operation",
        operation,
        "apiVersion",
        object.text("apiVersion"),
        "fieldsType",
        "FieldsV1",
        "fieldsV1",
        FieldPath.write(fields));
  }
}
