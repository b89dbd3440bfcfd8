#!/usr/bin/env bash
# Runs the Maven that .mvn/wrapper/maven-wrapper.properties pins, and downloads it once.
# MVNW_REPOURL names a mirror of Maven Central.
set -euo pipefail

property() { sed -n "s/^$1=//p" "$(dirname "${BASH_SOURCE[0]}")/.mvn/wrapper/maven-wrapper.properties"; }

die() {
  echo "mvnw: $1" >&2
  exit 1
}

url=$(property distributionUrl)
sha256=$(property distributionSha256Sum)
[[ -z ${MVNW_REPOURL:-} ]] || url=${MVNW_REPOURL%/}/${url#*/maven2/}
home=${MAVEN_USER_HOME:-$HOME/.m2}/wrapper/dists/$sha256

# macOS has only shasum.
digest() { if type -P sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi; }

download() (
  type -P tar >/dev/null || die "cannot unpack Maven without tar. Install it (Red Hat: dnf install tar)."
  mkdir -p "${home%/*}"
  work=$(mktemp -d "$home.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  curl -fsSL -o "$work/maven.tar.gz" "$url" || die "cannot download Maven with curl. Set MVNW_REPOURL to a mirror of Maven Central."
  [[ $(digest <"$work/maven.tar.gz") == "$sha256"* ]] || die "the download does not have the SHA-256 $sha256. Check the mirror or proxy."
  tar -xzf "$work/maven.tar.gz" -C "$work" --no-same-owner
  mv "$work"/apache-maven-* "$work/$sha256"
  # Another run may have finished its download first.
  mv "$work/$sha256" "${home%/*}" || [[ -d $home ]]
)

[[ -d $home ]] || download
# The lab's scripts call mvn, too.
PATH=$home/bin:$PATH exec "$home/bin/mvn" "$@"
