# shellcheck shell=bash
# How soon the console's page names a killed broker, and a machine without network.
# shellcheck disable=SC2154

console() {
  command -v curl >/dev/null || { apt-get -q update && apt-get -qy --no-install-recommends install curl; } >&2
  new_lab 3
  sed -i 's/^  kafka:$/&\n    topics: {orders: {partitions: 6}, payments: {partitions: 3}}/' "$inventory"
  timed groundwork install -i "$inventory"
  (
    "$root/groundwork" console -i "$inventory" >"$lab_directory/console" &
    server=$!
    trap 'kill "$server"' EXIT
    until page_address >/dev/null; do
      kill -0 "$server"
      sleep 0.1
    done
    table Fault 'On the page after (target: at most 15 s)'
    repeated "$runs" kill_broker page_says 'node2 away'
    page_says '9 of 9 partitions not in full ISR'
    row 'a broker is killed' "$(seconds "$millis")"
    repeated "$runs" cut_machine page_says 'node1 away'
    row 'a machine loses its network' "$(seconds "$millis")"
  )
}

page_address() { grep -os 'http://[^ ]*' "$lab_directory/console"; }

make_healthy() {
  lab join node1
  lab enter node2 systemctl start kafka
  # Matches only the verdict of the page, because its embedded runbooks also contain the word Healthy.
  page_says 'role="status">Healthy'
}

kill_broker() {
  make_healthy
  lab enter node2 sh -c 'systemctl kill --signal KILL kafka; systemctl stop kafka'
}

cut_machine() {
  make_healthy
  lab cut node1
}

# page_says TEXT: loads the page as often as a browser does, until it has the text.
page_says() {
  local limit=$((SECONDS + 120))
  until [[ $(curl -fsS --noproxy '*' "$(page_address)") == *"$1"* ]]; do
    [ "$SECONDS" -lt "$limit" ] || { echo "bench: the page does not say '$1'" >&2; return 1; }
    sleep 1.5
  done
}
