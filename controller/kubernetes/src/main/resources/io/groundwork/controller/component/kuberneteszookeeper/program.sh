# Finds ZooKeeper and Java in the image: the official one, or any other with Apache's tarball.
for home in "${ZOOKEEPER_HOME:-/none}" /apache-zookeeper-*-bin /opt/zookeeper /opt/bitnami/zookeeper; do
  [ ! -d "$home/lib" ] || break
done
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
