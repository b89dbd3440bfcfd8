# Checks the volume of this pod. $data is the directory in it that the service uses.

fail() {
  echo "FATAL $*" >&2
  exit 1
}

if ! mkdir -p "$data" 2>/dev/null || ! [ -w "$data" ]; then
  [ -e "$data" ] || data=$(dirname "$data")
  # shellcheck disable=SC2046 # mode, links, uid, ...
  set -- $(ls -ldn "$data")
  fail "the volume is not writable: $data has uid $3 and mode $1, but this pod has uid $(id -u);" \
    "change the owner of this directory on its machine to $(id -u):$(id -g)"
fi
