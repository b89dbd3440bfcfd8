# shellcheck shell=bash
# What a newcomer and a contributor wait for: from a clone to a verified demo, and from an edit to its test's result.
# shellcheck disable=SC2034,SC2154

clone_and_demo() {
  git clone -q "$root" "$1"
  "$1/groundwork" demo --name "$lab_name"
}

# Adds a line to a component, so that its sources are compiled again.
edit_component() {
  echo '// Edited.' >>"$(find "$clone" -path '*/src/main/*' -name NfsComponent.java)"
}

build() {
  local work clone demo
  work=$(mktemp -d) clone=$work/groundwork
  # Maven's downloads and the lab's root image are present, but nothing that an earlier run of Groundwork has built.
  lab_is_ours=yes
  lab up 3
  lab down
  mkdir -p "$work/cache/groundwork"
  ln -s "${XDG_CACHE_HOME:-/var/cache}/groundwork/lab" "$work/cache/groundwork/lab"
  XDG_CACHE_HOME=$work/cache timed clone_and_demo "$clone"
  demo=$millis
  lab down
  timed "$clone/.ci/test" NfsComponentTest
  repeated "$runs" edit_component "$clone/.ci/test" NfsComponentTest
  rm -rf "$work"
  table 'From' 'To' 'Time' 'Target'
  row 'a clone' 'a verified demo' "$(seconds "$demo")" 'at most 120 s'
  row 'an edit in a component' 'the result of its test' "$(seconds "$millis")" 'at most 30 s'
}
