/*
 * Gives a process clocks that are off, or run too fast or too slow. Both can change at any time. It is loaded with
 * LD_PRELOAD into the nodes of a user's store, and answers their questions for the time in place of the C library.
 * Timeouts and timers follow these clocks: see waits.h. Go programs need more: see exec.h.
 *
 * Allocators ask for the time before the process is ready for much else, so the answer comes straight from the
 * kernel. The same file works with every version of glibc and with musl.
 */
#include "file.h"
/* glibc says that the first argument of this function is never null, but Linux allows it. */
#define gettimeofday declared_gettimeofday
#include <sys/time.h>
#undef gettimeofday
#include <unistd.h>
#include "next.h"
#include "programs.h"

/* Whether this process or a parent listens on a port. */
static int is_server;

static struct shared *open_shared(void) {
  static struct shared unchanged, *shared;
  if (!shared) shared = map_shared(CLOCK_FILE) ?: &unchanged;
  return shared;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  clockid_t source = source_of(clock);
  if (source < 0) return NEXT(syscall)(SYS_clock_gettime, clock, time);
  *time = answer(open_shared(), source, is_server);
  return 0;
}

int gettimeofday(struct timeval *restrict time, void *restrict zone) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (time) *time = (struct timeval){now.tv_sec, now.tv_nsec / 1000};
  if (zone) *(struct timezone *)zone = (struct timezone){0, 0};
  return 0;
}

time_t time(time_t *result) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (result) *result = now.tv_sec;
  return now.tv_sec;
}

int timespec_get(struct timespec *time, int base) {
  return base == TIME_UTC && clock_gettime(CLOCK_REALTIME, time) == 0 ? base : 0;
}

int listen(int socket, int backlog) {
  is_server = 1;
  return NEXT(syscall)(SYS_listen, socket, backlog);
}

/* The headers would replace atoll by a function that only the newest C libraries have. */
long long atoll(const char *text);

/* All services get the same `origin`, which is a true time on the wall clock. */
static void set_speed(struct shared *shared, int64_t speed, int64_t origin) {
  int64_t elapsed = true_now(CLOCK_REALTIME) - origin;
  for (clockid_t clock = 0; clock < CLOCKS; clock++) shared->origins[clock] = true_now(clock) - elapsed;
  shared->origins[CLOCK_REALTIME] = origin;
  shared->extra_speed = speed - 1;
}

/* An end that has passed would step this clock back, and a later one would leave it ahead of the other services. */
static void end_speed(struct shared *shared, int64_t length) {
  int64_t earliest = true_now(CLOCK_MONOTONIC) - shared->origins[CLOCK_MONOTONIC] + SECOND / 10;
  if (length < earliest) KERNEL(SYS_exit_group, 1);
  __atomic_store_n(&shared->fast_length, length, __ATOMIC_SEQ_CST);
}

/*
 * The harness changes the clocks of a node by starting any program with these variables, one at a time. A clock
 * continues from what it shows, unless it gets an offset.
 */
__attribute__((constructor)) static void change_clocks(void) {
  struct shared *shared = open_shared();
  /* Later, the first search could be in a signal handler. */
  (void)NEXT(syscall);
  const char *file = getenv("SPLITBRAIN_CLOCK_FILE"), *length = getenv("SPLITBRAIN_CLOCK_FAST_MS");
  if (file && !(shared = map_shared(file))) KERNEL(SYS_exit_group, 1);
  if (length) end_speed(shared, atoll(length) * MILLION);
  const char *speed = getenv("SPLITBRAIN_CLOCK_SPEED"), *origin = getenv("SPLITBRAIN_CLOCK_ORIGIN_MS");
  if (speed && origin) set_speed(shared, atoll(speed), atoll(origin) * MILLION);
  const char *offset = getenv("SPLITBRAIN_SET_OFFSET_NS"), *ppm = getenv("SPLITBRAIN_SET_PPM");
  if (!offset && !ppm) return;
  int64_t version = shared->version + 1;
  struct change *changes = shared->changes[version % 2];
  for (clockid_t clock = 0; clock < CLOCKS; clock++) {
    struct course before = read_clock(shared, clock).course;
    changes[clock] = (struct change){before, -version, ppm ? atoll(ppm) : before.ppm};
  }
  if (offset) changes[CLOCK_REALTIME].before = (struct course){0, atoll(offset), 0};
  __atomic_store_n(&shared->version, version, __ATOMIC_SEQ_CST);
  /* The change must happen now, even if the node is down. */
  for (clockid_t clock = 0; clock < CLOCKS; clock++) read_clock(shared, clock);
}

#include "waits.h"
#include "exec.h"
