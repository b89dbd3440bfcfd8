// Preloaded, it sets Java's wall clock ahead by the days in a file: $DAYS_AHEAD, or /etc/days-ahead. Running processes follow the file.
// The lab's hosts share the machine's clock. Unlike libfaketime, this leaves timed waits and all other programs alone.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

static const char *days = "0";

__attribute__((constructor)) static void map_days(void) {
  if (strcmp(program_invocation_short_name, "java") != 0) return;
  int file = open(getenv("DAYS_AHEAD") ?: "/etc/days-ahead", O_RDONLY);
  days = mmap(NULL, 8, PROT_READ, MAP_SHARED, file, 0);
  if (days == MAP_FAILED) abort();
  close(file);
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  static int (*real)(clockid_t, struct timespec *);
  if (!real) real = dlsym(RTLD_NEXT, "clock_gettime");
  int result = real(clock, time);
  if (result == 0 && clock == CLOCK_REALTIME) time->tv_sec += atol(days) * 86400;
  return result;
}
