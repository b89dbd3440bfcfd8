# Finds Kafka and Java in the image: the official one, or any other with Apache's tarball.
for home in "${KAFKA_HOME:-/none}" /opt/kafka /opt/bitnami/kafka; do
  [ ! -d "$home/libs" ] || break
done
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
