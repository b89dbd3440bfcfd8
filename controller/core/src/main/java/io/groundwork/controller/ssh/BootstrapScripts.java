package io.groundwork.controller.ssh;

import io.groundwork.agent.query.handler.MemoryUploads;
import io.groundwork.agent.resource.viewers.ViewerFiles;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.controller.runtime.AgentRuntime.Bundle;
import io.groundwork.controller.runtime.BundlePacker;
import java.util.ArrayList;
import java.util.List;

/**
 * The shell scripts that run on a node before the agent. They are fixed text for a POSIX shell; all
 * variable parts are arguments. Each is a single line without backslashes, so that every login
 * shell passes it on unchanged.
 */
final class BootstrapScripts {
  /** Starts the line in which a node without the agent describes itself. */
  static final String NODE = "GROUNDWORK-NODE ";

  /** Signals that the upload script is ready to receive data. */
  static final String READY = "GROUNDWORK-READY\n";

  /**
   * The same signal through a terminal in raw mode. The line discipline may add a CR before raw
   * mode starts.
   */
  static final String READY_TTY = "GROUNDWORK-READY\r\n";

  /** Signals that the upload is installed. */
  static final String DONE = "GROUNDWORK-DONE";

  /** Starts the line with the reason why the upload was not installed. */
  static final String FAILED = "GROUNDWORK-FAILED ";

  /** Printed before the agent starts on a node where fapolicyd runs. */
  static final String FAPOLICYD = "GROUNDWORK-FAPOLICYD";

  /** Groundwork's directory on a node. */
  static final String HOME = RecordStore.FOLDER;

  /** The directory with the agent on a node whose /var/lib is mounted noexec. */
  static final String EXEC_HOME = "/opt/groundwork";

  /** The libraries that JDKs need besides glibc. */
  private static final String LIBRARIES = "libz.so.1 libstdc++.so.6 libgcc_s.so.1";

  // An installed host must stay usable while its disk is read-only or full, also for a version of
  // Groundwork that it has not seen yet. That goes into a tmpfs of its own: /run is small, and
  // often noexec.
  private static final String NO_ROOM =
      """
      r=@MEMORY;
      noroom() { [ -d @STARTED ] && [ -d "$1" ] || return 1; [ -w "$1" ] || return 0;
        df -Pi "$1" 2>/dev/null | grep -q " 100% " ||
        df -Pk "$1" 2>/dev/null | tail -n 1 | (read -r x x x k x; [ "$k" -lt 262144 ] 2>/dev/null); };
      """
          .replace("@MEMORY", MemoryUploads.PATH)
          .replace("@STARTED", RecordStore.STARTED);

  // $1 agent digest, $2 probe digest, $3 tty or notty.
  // Java encodes file names and arguments by the locale, and CentOS 7 has no C.UTF-8. LANGUAGE=C
  // keeps the errors of the system in English, in every locale. Below /opt, nothing is started that
  // another user could have put there.
  private static final String START =
      """
      PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH; LC_ALL=C; export LC_ALL; umask 022;
      unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS;
      is() { if [ "$@" ]; then echo yes; else echo no; fi; };
      near() { d=$1; until [ -d "$d" ]; do d=${d%/*}; d=${d:-/}; done; };
      noexec() { near "$1"; findmnt -n -o OPTIONS -T "$d" 2>/dev/null | tail -n 1 | grep -qw noexec; };
      b=@HOME; a=$b/agent/$1; p=$b/probe/$2; x=no; own=yes;
      if [ -x "$a/bin/java" ]; then :; elif [ -f "$a/bin/java" ] || noexec "$a"; then
        b=@EXEC_HOME; a=$b/agent/$1; noexec "$a" && x=yes;
        for o in /opt "$b"; do if [ -e "$o" ]; then [ -O "$o" ] || own=no; fi; done;
      fi;
      room=yes; if [ -f "$a/bin/java" ]; then :; elif noroom "$b"; then room=no; a=$r/agent/$1; fi;
      if [ "$own" = yes ] && [ -x "$a/bin/java" ] && cd "$a"; then
        u=C.UTF-8;
        if [ -d /usr/lib/locale/C.utf8 ] || [ -d /usr/lib/locale/C.UTF-8 ]; then :; else
          l=$(locale -a 2>/dev/null | grep -aiE "[.]utf-?8$");
          u=$({ echo "$l" | grep -aE "^(C|en_US)[.]"; echo "$l"; } | head -n 1); u=${u:-C.UTF-8};
        fi;
        if [ -s /run/fapolicyd.pid ]; then echo GROUNDWORK-FAPOLICYD; fi;
        if [ "$3" = tty ]; then stty raw -echo; exec 2>/dev/null; fi;
        exec env LC_ALL="$u" LANGUAGE=C bin/java @agent.args "$1" "$2";
      fi;
      has() { if command -v "$1" >/dev/null 2>&1; then echo yes; else echo no; fi; };
      near "$b"; f=$(df -Pk "$d" 2>/dev/null | tail -n 1 | (read -r x x x k x; echo "$k"));
      if [ "$room" = no ]; then d=/run; f=; fi;
      l=$(getconf GNU_LIBC_VERSION 2>/dev/null || ldd --version 2>&1 | head -n 1);
      c=$(ldconfig -p 2>/dev/null | grep -E "[(]libc6,[^)]*64" | sed "s/.* => //";
        ls -d /lib64/lib* /usr/lib64/lib* 2>/dev/null);
      lib() { echo "$c" | grep -F "/$1" | head -n 1; };
      m=; v=; s=$(lib libstdc++.so.6);
      if [ -n "$(lib libc.so.6)" ]; then
        for o in @LIBRARIES; do [ -n "$(lib "$o")" ] || m="$m $o"; done;
      fi;
      if [ -n "$s" ]; then v=$(grep -aoE "(GLIBCXX|CXXABI)_[0-9.]+" "$s" | sort -u); fi;
      echo "GROUNDWORK-NODE agent=$(is -f "$a/bin/java");probe=$(is -d "$p");arch=$(uname -m);\
      home=$b;noexec=$x;own=$own;free=$f;writable=$(is -w "$d");dd=$(has dd);gzip=$(has gzip);\
      sha256sum=$(has sha256sum);head=$(has head);without=$m;cxx=$(echo $v);libc=$l";
      """
          .replace("@HOME", HOME)
          .replace("@EXEC_HOME", EXEC_HOME)
          .replace("@LIBRARIES", LIBRARIES);

  // $1 agent or probe, $2 digest, $3 bytes, $4 SHA-256 of those, $5 tty or notty, $6 the directory
  // to install in
  private static final String DELIVER =
      """
      PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH; LC_ALL=C; export LC_ALL; umask 077;
      b=$6; s=$b/staging/deliver.$$; h=@HOME;
      fail() { echo "GROUNDWORK-FAILED $*"; exit 1; };
      if noroom "$b"; then
        b=$r; h=$r; s=$b/staging/deliver.$$;
        grep -qs " $r " /proc/mounts || { mkdir -p "$r" && mount -t tmpfs -o mode=0700,size=512m groundwork "$r"; } ||
          fail "the disk is full or read-only, and $r cannot be mounted";
      elif [ -d "$r" ]; then umount "$r" 2>/dev/null && rmdir "$r"; fi;
      (umask 022; mkdir -p "${b%/*}") && mkdir -p "$b/staging" "$b/$1" "$h/probe" || exit 1;
      chown 0:0 "$b" "$h" && chmod 0700 "$b" "$h" || exit 1;
      for o in "$b"/staging/deliver.*; do
        if grep -qs groundwork "/proc/${o##*.}/cmdline"; then :; else rm -rf "$o"; fi;
      done;
      rm -rf "$s"; mkdir "$s" || exit 1; trap "rm -rf $s" EXIT; trap "exit 1" HUP INT TERM;
      if [ "$5" = tty ]; then stty raw -echo; fi;
      echo GROUNDWORK-READY;
      head -c "$3" > "$s/bundle" || exit 1;
      h=$(sha256sum < "$s/bundle"); h=${h%% *};
      if [ "$h" = "$4" ]; then :; else fail "digest $h"; fi;
      mkdir "$s/tree" && gzip -dc < "$s/bundle" | unpack "$s/tree" || exit 1;
      rm -f "$s/bundle"; touch "$s/tree"; chmod 0700 "$s/tree";
      sync -f "$s/tree" 2>/dev/null || sync;
      mv -T "$s/tree" "$b/$1/$2" 2>/dev/null || [ -d "$b/$1/$2" ] || fail "rename";
      sync -f "$b/$1" 2>/dev/null || sync;
      n=0; for o in $(ls -t "$b/$1"); do
        n=$((n+1));
        if [ "$n" -gt 2 ] && [ "$o" "!=" "$2" ]; then
          ls -l /proc/[0-9]*/exe /proc/[0-9]*/cwd @VIEWER 2>/dev/null | grep -q "/$o" || rm -rf "$b/$1/$o";
        fi;
      done;
      echo GROUNDWORK-DONE;
      """
          .replace("@VIEWER", ViewerFiles.FOLDER)
          .replace("@HOME", HOME);

  private BootstrapScripts() {}

  static List<String> start(String agentDigest, String probeDigest, boolean terminal) {
    return sh(NO_ROOM + START, agentDigest, probeDigest, terminal ? "tty" : "notty");
  }

  static List<String> deliver(Bundle bundle, String home, boolean terminal) {
    return sh(
        BundlePacker.UNPACK + NO_ROOM + DELIVER,
        bundle.kind(),
        bundle.digest(),
        Long.toString(bundle.size()),
        bundle.sha256(),
        terminal ? "tty" : "notty",
        home);
  }

  private static List<String> sh(String script, String... arguments) {
    List<String> argv = new ArrayList<>(List.of("/bin/sh", "-c", oneLine(script), "groundwork"));
    argv.addAll(List.of(arguments));
    return argv;
  }

  private static String oneLine(String script) {
    StringBuilder line = new StringBuilder();
    for (String part : script.split("\n", -1)) {
      line.append(line.length() == 0 ? "" : " ").append(part.strip());
    }
    return line.toString().strip();
  }
}
