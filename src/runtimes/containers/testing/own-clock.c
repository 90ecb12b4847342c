/* Brings its own clock_gettime, as programs do that must run on old C libraries. Prints the seconds since 1970. */
#define _GNU_SOURCE
#include <stdio.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec *time) { return syscall(SYS_clock_gettime, clock, time); }

int main(void) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  printf("%lld\n", (long long)now.tv_sec);
  return 0;
}
