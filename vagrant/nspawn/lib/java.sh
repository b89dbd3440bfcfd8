# shellcheck shell=bash
# How Java services start on the lab's containers: with the quick compiler only, and with their classes from an archive. That
# halves what a broker's start costs, on machines with few cores. It is the lab's own setting; the installer knows nothing of it.
# shellcheck disable=SC2154

# In the order in which they stop: a broker hands its partitions over with the help of a controller or ZooKeeper.
java_services=(kafka kafka-controller zookeeper)
java_options='-XX:TieredStopAtLevel=1 -Xlog:disable -Xlog:all=error:stderr'

# Lists what can run from the lab's tarballs: SERVICE VERSION TARBALL JDK, where JDK is the version of Java.
java_programs() {
  local file version jdk
  for file in "$tarballs"/*gz; do
    file=${file##*/} version=$(tarball_version "${file##*/}")
    for jdk in "$tarballs"/jdk-*.tar.gz; do
      jdk=${jdk##*/jdk-} jdk=${jdk%.tar.gz}
      case $file in
        apache-zookeeper-*) echo "zookeeper $version $file $jdk" ;;
        kafka_*-3.*) echo "kafka $version $file $jdk" ;;
        kafka_*) printf '%s\n' "kafka $version $file $jdk" "kafka-controller $version $file $jdk" ;;
      esac
    done
  done
}

# class_data SERVICE TARBALL JDK: the archive of its classes. It fits the very tarballs that it was made from.
class_data() {
  printf '%s/class-data-%s-%s.jsa' "$cache" "$1" \
    "$(cat "$tarballs/jdk-$3.tar.gz.sha512" "$tarballs/$2.sha512" | sha256sum | cut -c1-12)"
}

# dump_kind JDK: Java 25 crashes at the first new lambda after a dynamic dump. A static one is made by another process.
dump_kind() { if [[ $1 == 17* ]]; then echo dynamic; else echo static; fi; }

# Writes the environment of the services, which all nodes see at /srv/java: SERVICE.env for every version, and
# SERVICE-VERSION-JDK.env for the archive of its classes.
java_settings_write() {
  local service version tarball jdk archive
  install -d -m 0755 "$state/java"
  for service in "${java_services[@]}"; do java_environment "$service" ''; done
  # A JVM with an agent does not start if its classes are recorded for an archive.
  java_environment with-agent ''
  while read -r service version tarball jdk; do
    archive=$(class_data "$service" "$tarball" "$jdk")
    if [ ! -f "$archive" ]; then
      [ "$(dump_kind "$jdk")" = static ] || java_environment "$service-$version-$jdk" -XX:+RecordDynamicDumpInfo
      continue
    fi
    # Processes may be reading the file that is there.
    cp --remove-destination "$archive" "$state/java/$service-$version-$jdk.jsa"
    java_environment "$service-$version-$jdk" "-XX:SharedArchiveFile=/srv/java/$service-$version-$jdk.jsa"
  done < <(java_programs)
}

# java_environment NAME OPTION
java_environment() { printf 'JAVA_TOOL_OPTIONS="%s %s"\n' "$java_options" "$2" >"$state/java/$1.env"; }

# node_java ROOT: every unit reads the file of its name, where there is one, and then that of its name and versions.
# A JVM ignores an archive that does not fit, in silence.
node_java() {
  install -d "$1/etc/systemd/system/service.d"
  printf '[Service]\nEnvironmentFile=-/srv/java/%%N.env\n' >"$1/etc/systemd/system/service.d/lab.conf"
  install -D -m 0755 "$here/lib/class-data-generator" "$1/etc/systemd/system-generators/class-data-generator"
}

# class_data_keep NODE: archives the classes of the services that run there, once for their tarballs.
class_data_keep() {
  local service version tarball jdk archive pid root made=no
  node_running "$1" || return 0
  root=/proc/$(pgrep -P "$(node_pid "$1")")/root
  while read -r -u 3 service version tarball jdk; do
    archive=$(class_data "$service" "$tarball" "$jdk")
    [ ! -f "$archive" ] || continue
    pid=$(inside "$1" systemctl show -p MainPID --value "$service")
    grep -qsF "/$version/lib" "$root/proc/$pid/cmdline" || continue
    grep -qsF "/opt/jdk/$jdk/" "$root/proc/$pid/cmdline" || continue
    # Any jar beyond the tarball's has another date on each host, and an archive that names it would fit none.
    ! grep -qsE -- '-javaagent:|/\*:' "$root/proc/$pid/cmdline" || continue
    # A JRE has no jcmd. Its services start without an archive.
    inside "$1" test -x /opt/jdk/current/bin/jcmd || continue
    [ "$made" = yes ] || cache_ready
    inside "$1" runuser -u "$(inside "$1" systemctl show -p User --value "$service")" -- \
      /opt/jdk/current/bin/jcmd "$pid" VM.cds "$(dump_kind "$jdk")_dump" "/tmp/$service.jsa" >/dev/null ||
      die 3 "the class-data archive of $service on $1 could not be created" "Check its journal: lab enter $1 journalctl -u $service"
    install -m 0644 "$root/tmp/$service.jsa" "$archive.making"
    rm -f "$root/tmp/$service.jsa" "$root/proc/$pid/cwd"/java_pid*_std{out,err}
    mv "$archive.making" "$archive"
    made=yes
  done 3< <(java_programs)
  [ "$made" = no ] || java_settings_write
}

# Stops the services on all hosts, one kind after the other. A broker that ends after ZooKeeper cannot close its session, and
# registers again only when that has expired.
java_services_stop() {
  local service node pid pids
  for service in "${java_services[@]}"; do
    pids=()
    for node in "${nodes[@]}"; do
      # A pattern matches nothing where there is no such service.
      inside "$node" systemctl stop "$service.*" &
      pids+=($!)
    done
    for pid in "${pids[@]}"; do wait "$pid"; done
  done
}
