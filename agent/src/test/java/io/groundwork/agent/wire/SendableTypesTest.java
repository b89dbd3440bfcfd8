package io.groundwork.agent.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.RecoveryAnswer;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A codec is made at its first use, so a field that has none would fail only on a real host. */
class SendableTypesTest {
  private final Set<Type> reached = new HashSet<>();

  private void visit(Type type) {
    if (!reached.add(type)) {
      return;
    }
    if (type instanceof ParameterizedType generic) {
      boolean isContainer = generic.getRawType() == List.class || generic.getRawType() == Map.class;
      (isContainer ? Stream.of(generic.getActualTypeArguments()) : Stream.of(generic.getRawType()))
          .forEach(this::visit);
    } else if (type instanceof Class<?> plain && plain.isRecord()) {
      Stream.of(plain.getRecordComponents()).forEach(field -> visit(field.getGenericType()));
    } else if (type instanceof Class<?> plain && plain.isSealed() && !plain.isEnum()) {
      Stream.of(plain.getPermittedSubclasses()).forEach(this::visit);
    }
  }

  @Test
  void everyFieldOfEveryAnswerHasACodec() {
    visit(Answer.class);

    assertThat(reached)
        .contains(RecoveryAnswer.MetadataCopy.class)
        .map(type -> Codecs.of(type))
        .doesNotContainNull();
  }
}
