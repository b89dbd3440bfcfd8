# shellcheck shell=bash
# The host node3, whose processor is not that of this machine.
# shellcheck disable=SC2154

# with_emulation COMMAND…: meanwhile, this machine runs programs for aarch64, which creating the host needs.
with_emulation() {
  local formats=/proc/sys/fs/binfmt_misc exit=0 mounted_here=no
  [ -f /usr/lib/binfmt.d/qemu-aarch64.conf ] || { apt-get -qq update && apt-get -qqy --no-install-recommends install qemu-user-static; }
  command -v arch-test >/dev/null || apt-get -qqy install arch-test
  mountpoint -q $formats || { mount -t binfmt_misc none $formats && mounted_here=yes; }
  [ -f $formats/groundwork-lab ] || sed 's/^:qemu-aarch64:/:groundwork-lab:/' /usr/lib/binfmt.d/qemu-aarch64.conf >$formats/register
  "$@" || exit=$?
  echo -1 >$formats/groundwork-lab
  [ $mounted_here = no ] || umount $formats
  return $exit
}

# Packs Debian's Java 17 for aarch64, with the files of /etc in place of its links, and prints the path.
pack_arm_jdk() {
  local work=$directory/arm home=usr/lib/jvm/java-17-openjdk-arm64 tarball=$vagrant/tarballs/target/older/jdk-aarch64.tar.gz link target
  set -e
  if [ ! -f "$tarball.sha512" ]; then
    mmdebstrap --quiet --variant=extract --architectures=arm64 --include=openjdk-17-jre-headless bookworm "$work" \
      "$(debian_mirror)" >&2
    while IFS=' ' read -r link target; do
      [[ $target != /* ]] || { rm "$link" && { [ ! -f "$work$target" ] || cp "$work$target" "$link"; }; }
    done < <(find "$work/$home" -type l -printf '%p %l\n')
    find "$work/$home" -type l -lname '../../*' -name docs -delete
    mkdir -p "$(dirname "$tarball")"
    tar -C "$work/${home%/*}" -czf "$tarball" "${home##*/}"
    sha512sum "$tarball" >"$tarball.sha512"
  fi
  echo "$tarball"
}

step_processor() {
  ends_with 4 'node3 .*aarch64.*runtime_jdk' check --limit node3
  arm_jdk=$(pack_arm_jdk)
  want arm_jdk="$arm_jdk"
}
