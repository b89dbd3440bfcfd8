package io.groundwork.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Resource;
import org.junit.jupiter.api.Test;

class AgentClassDataTrainingTest {
  @Test
  void everyTypeOfResourceHasASample() throws ReflectiveOperationException {
    assertThat(AgentClassDataTraining.SampleResources.resources()).hasSameSizeAs(Resource.types());
  }
}
