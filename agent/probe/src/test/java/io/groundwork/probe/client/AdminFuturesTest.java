package io.groundwork.probe.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.probe.client.ClientErrors.UnansweredException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminFuturesTest {
  @ParameterizedTest
  @CsvSource({
    "INVALID_REQUEST,true",
    "INVALID_CONFIG,true",
    "INVALID_UPDATE_VERSION,true",
    "POLICY_VIOLATION,true",
    "CLUSTER_AUTHORIZATION_FAILED,true",
    "TOPIC_DELETION_DISABLED,true",
    "LOG_DIR_NOT_FOUND,true",
    "MESSAGE_TOO_LARGE,true",
    "INVALID_RECORD,true",
    "INVALID_TIMESTAMP,true",
    "NOT_ENOUGH_REPLICAS,false",
    "NOT_CONTROLLER,false",
    "REQUEST_TIMED_OUT,false",
    "INVALID_REPLICATION_FACTOR,false",
    "INVALID_REPLICA_ASSIGNMENT,false",
    "UNSUPPORTED_VERSION,false"
  })
  void onlyWhatKafkaRefusesForGoodEndsTheWait(Errors error, boolean isForGood) {
    KafkaFutureImpl<Void> result = new KafkaFutureImpl<>();
    result.completeExceptionally(error.exception());
    QueryDeadline deadline = new QueryDeadline(10_000);

    assertThatThrownBy(() -> AdminFutures.get(result, "asking", deadline))
        .isInstanceOfSatisfying(
            UnansweredException.class, e -> assertThat(e.isPermanent()).isEqualTo(isForGood));
    assertThatThrownBy(() ->
            AdminFutures.await(result, "asking", UnknownTopicOrPartitionException.class, deadline))
        .isInstanceOfSatisfying(
            UnansweredException.class, e -> assertThat(e.isPermanent()).isEqualTo(isForGood));
  }
}
