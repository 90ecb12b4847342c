/*
 * Gives a process clocks that are off, or run too fast or too slow. Both can change at any time. It is loaded with
 * LD_PRELOAD into the nodes of a user's store, and answers their questions for the time in place of the C library.
 * Timeouts and timers follow these clocks: see clock-waits.h.
 *
 * Allocators ask for the time before the process is ready for much else, so the answer comes straight from the
 * kernel. The same file works with every version of glibc and with musl.
 */
#ifdef __aarch64__
/* Otherwise atomic operations call helpers in libgcc, which this library is not linked with. */
#pragma GCC target("no-outline-atomics")
#endif
#define _GNU_SOURCE
#undef _FORTIFY_SOURCE
#include <fcntl.h>
#include <stdint.h>
#include <sys/mman.h>
#include <sys/syscall.h>
/* glibc says that the first argument of this function is never null, but Linux allows it. */
#define gettimeofday declared_gettimeofday
#include <sys/time.h>
#undef gettimeofday
#include <time.h>
#include <unistd.h>
#include "clock-next.h"

/* The file that the processes of a node share with the harness. Tests compile another path into it. */
#ifndef CLOCK_FILE
#define CLOCK_FILE "/splitbrain/clock"
#endif

#define SECOND 1000000000LL
#define MILLION 1000000LL
#define CLOCKS (CLOCK_BOOTTIME + 1)

/* What is in the file. All numbers have 8 bytes. */
struct shared {
  /* Rises by 2 with each change of the clocks. Odd during the change. */
  uint64_t version;
  /* How far clocks were ahead of the true ones, in ns, when a process that serves clients last asked. */
  int64_t answered_wall, answered_monotonic;
  /* 1 more than `version` was at the last question for the wall clock; 0 if nobody has asked. */
  uint64_t answered_version;
  /* Whether a process that serves clients has set a timeout or a timer. */
  uint64_t has_waited;
  /* How much faster than the true ones all clocks run, in millionths. */
  int64_t ppm;
  /* For each clock, the true time of the last change, and how far the clock was ahead then. In ns. */
  int64_t since[CLOCKS], ahead[CLOCKS];
};

static struct shared unchanged;
static struct shared *shared;

/* Whether this process or a parent listens on a port. What a health check or a shell is told says nothing. */
static int is_server;

static void open_shared(void) {
  shared = &unchanged;
  int file = NEXT(syscall)(SYS_openat, AT_FDCWD, CLOCK_FILE, O_RDWR | O_CLOEXEC);
  if (file < 0) return;
  void *memory = mmap(0, sizeof(struct shared), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (memory != MAP_FAILED) shared = memory;
  close(file);
}

/* A clock at one moment. Times are in ns. */
struct reading {
  uint64_t version;
  int64_t true_now, since, ahead, monotonic_ahead, ppm;
};

static int64_t true_now(clockid_t clock) {
  struct timespec now = {0, 0};
  NEXT(syscall)(SYS_clock_gettime, clock, &now);
  return now.tv_sec * SECOND + now.tv_nsec;
}

static struct reading read_clock(clockid_t clock) {
  if (!shared) open_shared();
  struct reading reading;
  do {
    reading.version = __atomic_load_n(&shared->version, __ATOMIC_ACQUIRE);
    reading.true_now = true_now(clock);
    reading.since = shared->since[clock];
    reading.ahead = shared->ahead[clock];
    reading.monotonic_ahead = shared->ahead[CLOCK_MONOTONIC];
    reading.ppm = shared->ppm;
    __atomic_thread_fence(__ATOMIC_ACQUIRE);
  } while (reading.version % 2 || reading.version != __atomic_load_n(&shared->version, __ATOMIC_RELAXED));
  return reading;
}

/* `amount` * `by` / `per` without an overflow. */
static int64_t scaled(int64_t amount, int64_t by, int64_t per) {
  return amount / per * by + amount % per * by / per;
}

/* How much a clock has gained since the last change because of its rate. */
static int64_t gained(const struct reading *reading) {
  int64_t elapsed = reading->true_now - reading->since;
  return scaled(elapsed, MILLION + reading->ppm, MILLION) - elapsed;
}

/* The clock from which we answer for this one; -1 if it stays true, such as those for CPU time. */
static clockid_t source_of(clockid_t clock) {
  if (clock == CLOCK_REALTIME_COARSE) return CLOCK_REALTIME;
  if (clock == CLOCK_MONOTONIC_COARSE) return CLOCK_MONOTONIC;
  int is_ours = clock == CLOCK_REALTIME || clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_RAW ||
                clock == CLOCK_BOOTTIME;
  return is_ours ? clock : -1;
}

/* Keeps for the harness what a program is told. */
static void note_answer(clockid_t source, const struct reading *reading, int64_t gain) {
  __atomic_store_n(&shared->answered_monotonic, reading->monotonic_ahead + gain, __ATOMIC_RELAXED);
  if (source != CLOCK_REALTIME) return;
  __atomic_store_n(&shared->answered_wall, reading->ahead + gain, __ATOMIC_RELAXED);
  __atomic_store_n(&shared->answered_version, reading->version + 1, __ATOMIC_RELEASE);
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  clockid_t source = source_of(clock);
  if (source < 0) return NEXT(syscall)(SYS_clock_gettime, clock, time);
  struct reading reading = read_clock(source);
  int64_t gain = gained(&reading), now = reading.true_now + reading.ahead + gain;
  *time = (struct timespec){now / SECOND, now % SECOND};
  if (is_server) note_answer(source, &reading, gain);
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
char *getenv(const char *name);
long long atoll(const char *text);

/*
 * The harness changes the clocks of a node by starting any program with these variables. Only this process writes
 * the settings, so that no fault can interrupt it. A clock continues from what it shows, unless it gets an offset.
 */
__attribute__((constructor)) static void change_clocks(void) {
  if (!shared) open_shared();
  const char *offset = getenv("SPLITBRAIN_SET_OFFSET_NS"), *ppm = getenv("SPLITBRAIN_SET_PPM");
  if (!offset && !ppm) return;
  __atomic_fetch_add(&shared->version, 1, __ATOMIC_SEQ_CST);
  for (clockid_t clock = 0; clock < CLOCKS; clock++) {
    struct reading reading = {0, true_now(clock), shared->since[clock], 0, 0, shared->ppm};
    shared->ahead[clock] += gained(&reading);
    shared->since[clock] = reading.true_now;
  }
  if (offset) shared->ahead[CLOCK_REALTIME] = atoll(offset);
  if (ppm) shared->ppm = atoll(ppm);
  __atomic_fetch_add(&shared->version, 1, __ATOMIC_SEQ_CST);
}

#include "clock-waits.h"
