package io.groundwork.controller.component.kafka.cluster;

/** A gate of one broker, which is also the one to diagnose. */
public interface SingleBrokerGate extends KafkaGate {
  Broker broker();

  @Override
  default String host() {
    return broker().name();
  }

  @Override
  default Suspect suspect() {
    return broker().suspect();
  }
}
