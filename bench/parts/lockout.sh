# shellcheck shell=bash
# A rebuild of a reinstalled machine with the default security, which locks its old key out, beside one in an open cluster.
# BROKERS lists the sizes of the clusters.
# shellcheck disable=SC2034,SC2154

lockout() {
  local brokers open
  table Brokers 'Open' 'With TLS' 'Ratio (target: at most 1.25)'
  for brokers in ${BROKERS:-3 6}; do
    rebuild_reinstalled "$brokers" --open
    open=$millis
    rebuild_reinstalled "$brokers"
    row "$brokers" "$(seconds "$open")" "$(seconds "$millis")" "$(fraction "$millis" "$open")"
  done
}

# rebuild_reinstalled BROKERS [OPTION OF THE LAB]: sets millis.
rebuild_reinstalled() {
  lab_is_ours=yes
  lab down
  lab up "$@"
  timed groundwork install -i "$inventory"
  repeated "$runs" reinstall_second rebuild_second
}

reinstall_second() {
  lab reimage node2
  fingerprint=$(ssh-keygen -lf "$lab_directory/nodes/node2/host_key.pub" | cut -d' ' -f2)
}

rebuild_second() { groundwork rebuild --host node2 --host-key "$fingerprint" -i "$inventory" --yes; }
