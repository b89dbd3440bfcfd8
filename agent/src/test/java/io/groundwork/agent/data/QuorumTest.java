package io.groundwork.agent.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumTest {
  @ParameterizedTest
  @CsvSource({"0, 1, 0", "1, 1, 0", "2, 2, 0", "3, 2, 1", "4, 3, 1", "5, 3, 2", "6, 4, 2"})
  void aMajorityIsMoreThanHalfOfTheVoters(int voters, int majority, int spare) {
    Quorum quorum = new Quorum(voters);

    assertThat(quorum.isMajority(majority)).isTrue();
    assertThat(quorum.isMajority(majority - 1)).isFalse();
    assertThat(quorum.spare()).isEqualTo(spare);
  }

  @Test
  void membersWithoutAVoteDoNotCount() {
    List<Integer> voters = List.of(1, 2, 3);

    assertThat(Quorum.hasMajority(voters, List.of(1, 4, 5)::contains)).isFalse();
    assertThat(Quorum.hasMajority(voters, List.of(1, 3)::contains)).isTrue();
  }
}
