package io.groundwork.controller.report;

import java.util.stream.Stream;

/** Lists the records that are events. */
final class EventTypes {
  private EventTypes() {}

  static Class<?>[] all() {
    return records(Event.class).toArray(Class<?>[]::new);
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(EventTypes::records)
        : Stream.of(type);
  }
}
