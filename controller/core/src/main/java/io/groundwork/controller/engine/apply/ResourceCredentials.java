package io.groundwork.controller.engine.apply;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Resource.NeedsCredentials;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.engine.SessionPool;
import io.groundwork.controller.session.Session.Observation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The credentials for one resource, issued by another host. They are requested right before the
 * resource is applied, because they are short-lived, and only if it has drift. They never appear in
 * events.
 *
 * @param values by name; empty if the resource needs none now
 * @param error why there are none although the resource needs them; null otherwise
 * @param drift of the resource, if there is an error
 */
record ResourceCredentials(Map<String, String> values, @Nullable String error, Drift drift) {
  private static final ResourceCredentials NONE =
      new ResourceCredentials(Map.of(), null, Drift.NONE);
  private static final String MASK = "********";

  /** Splits a list before each resource that needs credentials. */
  static List<List<Resource>> split(List<Resource> resources) {
    List<List<Resource>> parts = new ArrayList<>();
    for (Resource resource : resources) {
      if (parts.isEmpty() || isRequired(resource)) {
        parts.add(new ArrayList<>());
      }
      parts.get(parts.size() - 1).add(resource);
    }
    return parts;
  }

  private static boolean isRequired(Resource resource) {
    return resource instanceof NeedsCredentials needs && !needs.issuer().isEmpty();
  }

  /** Requests the credentials for a resource that is about to be applied on a host. */
  static ResourceCredentials request(SessionPool sessionPool, String host, Resource resource) {
    if (!(resource instanceof NeedsCredentials needs) || !isRequired(resource)) {
      return NONE;
    }
    Observation seen = sessionPool.session(host).observe(List.of(resource)).get(0);
    if (seen.error() == null && seen.drift().isEmpty()) {
      return NONE;
    }
    QueryResult<ClusterAnswer.Credentials> issued =
        sessionPool.change(needs.issuer(), needs.credentialsQuery());
    if (issued.isAnswered()) {
      return new ResourceCredentials(issued.answer().byName(), null, Drift.NONE);
    }
    String error =
        resource.id()
            + " could not be applied · "
            + needs.issuer()
            + " issued no credentials for it: "
            + issued.why()
            + " · Repair "
            + needs.issuer()
            + ", then run the command again.";
    return new ResourceCredentials(Map.of(), error, seen.drift());
  }

  /** Returns the list with the credentials in its first resource. */
  List<Resource> addTo(List<Resource> part) {
    if (values.isEmpty() || !(part.get(0) instanceof NeedsCredentials needs)) {
      return part;
    }
    List<Resource> complete = new ArrayList<>(part);
    complete.set(0, needs.withCredentials(values));
    return complete;
  }

  /** Returns a text without the credentials. */
  String mask(String text) {
    String masked = text;
    for (String value : values.values()) {
      masked = masked.replace(value, MASK);
    }
    return masked;
  }
}
