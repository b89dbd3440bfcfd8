package io.groundwork.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.KafkaRight;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.cluster.KafkaAccountChanges;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateAclsResult;
import org.apache.kafka.clients.admin.DeleteAclsResult;
import org.apache.kafka.clients.admin.DescribeAclsResult;
import org.apache.kafka.clients.admin.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.junit.jupiter.api.Test;

class ManyRightsTest {
  /** The records that a controller writes for one request. */
  private static final int MOST_CHANGES = 10_000;

  private final Map<AclBindingFilter, AclBinding> rights = new HashMap<>();

  private final Admin admin =
      (Admin)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Admin.class},
              (proxy, method, arguments) -> answer(method.getName(), arguments));

  private Object answer(String method, Object[] arguments) {
    if (method.equals("describeUserScramCredentials")) {
      return FakeAdmin.create(
          DescribeUserScramCredentialsResult.class,
          FakeAdmin.done(new DescribeUserScramCredentialsResponseData()));
    } else if (method.equals("describeAcls")) {
      return FakeAdmin.create(
          DescribeAclsResult.class, FakeAdmin.done(List.copyOf(rights.values())));
    }
    Collection<?> changes = (Collection<?>) arguments[0];
    assertThat(changes.size()).isLessThanOrEqualTo(MOST_CHANGES);
    if (method.equals("createAcls")) {
      changes.forEach(each -> rights.put(((AclBinding) each).toFilter(), (AclBinding) each));
      return FakeAdmin.create(CreateAclsResult.class, Map.of());
    }
    changes.forEach(each -> rights.remove((AclBindingFilter) each));
    return FakeAdmin.create(DeleteAclsResult.class, Map.of());
  }

  private void change(List<String> wanted) throws Exception {
    Answer unused =
        new KafkaAccountChanges(admin, new QueryDeadline(60_000))
            .change(new KafkaQuery.ChangeAccounts("", Map.of(), List.of(), wanted, true, 60_000));
  }

  @Test
  void moreRightsThanAControllerChangesAtOnceAreGrantedAndRemoved() throws Exception {
    change(
        IntStream.rangeClosed(0, MOST_CHANGES)
            .mapToObj(number -> new KafkaRight("billing", "READ", "TOPIC", "t" + number).text())
            .toList());
    assertThat(rights.size()).isEqualTo(MOST_CHANGES + 1);

    change(List.of());
    assertThat(rights).isEmpty();
  }
}
