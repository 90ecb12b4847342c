/*
 * The file that the processes of a node share with the harness, and how to read the node's clocks from it. This needs
 * no C library, because it also runs inside Go programs.
 *
 * The clocks have two layers. The common time is the same in all services: the true time, or a multiple of it. A node's
 * skew is relative to that.
 */
#ifdef __aarch64__
/* Otherwise atomic operations call helpers in libgcc, which we do not link with. */
#pragma GCC target("no-outline-atomics")
#endif
#define _GNU_SOURCE
#undef _FORTIFY_SOURCE
#include <fcntl.h>
#include <stdint.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>

/* Tests compile another path into it. */
#ifndef CLOCK_FOLDER
#define CLOCK_FOLDER "/splitbrain"
#endif

#define SECOND 1000000000LL
#define MILLION 1000000LL
#define CLOCKS (CLOCK_BOOTTIME + 1)

/* A system call. An error is returned as its negative number. */
#define KERNEL(number, ...) call_kernel(number, (long[6]){__VA_ARGS__})

static inline long call_kernel(long number, const long a[6]) {
#ifdef __aarch64__
  register long x8 __asm__("x8") = number, x0 __asm__("x0") = a[0], x1 __asm__("x1") = a[1], x2 __asm__("x2") = a[2];
  register long x3 __asm__("x3") = a[3], x4 __asm__("x4") = a[4], x5 __asm__("x5") = a[5];
  __asm__ volatile("svc 0" : "+r"(x0) : "r"(x8), "r"(x1), "r"(x2), "r"(x3), "r"(x4), "r"(x5) : "memory");
  return x0;
#else
  register long r10 __asm__("r10") = a[3], r8 __asm__("r8") = a[4], r9 __asm__("r9") = a[5];
  __asm__ volatile("syscall"
                   : "+a"(number)
                   : "D"(a[0]), "S"(a[1]), "d"(a[2]), "r"(r10), "r"(r8), "r"(r9)
                   : "rcx", "r11", "memory");
  return number;
#endif
}

/* At the common time `since`, a clock was `ahead`, and from then on ran `ppm` millionths too fast. Times are in ns. */
struct course {
  int64_t since, ahead, ppm;
};

/* One change of one clock. Until somebody decides when it happens, `at` is the negative of its version. */
struct change {
  struct course before;
  int64_t at, ppm;
};

/* What is in the file. All numbers have 8 bytes. */
struct shared {
  /* Counts the changes of the clocks. */
  int64_t version;
  /* How far clocks were ahead of the common time, in ns, when a process that serves clients last asked. */
  int64_t answered_wall, answered_monotonic;
  /* 1 more than `version` was at the last question for the wall clock; 0 if nobody has asked. */
  int64_t answered_version;
  /* Whether a process that serves clients has set a timeout or a timer. */
  int64_t has_waited;
  /* The common time of the last question for the wall clock. */
  int64_t answered_at;
  /* Whether a process has set a repeating timer while the clocks ran fast. */
  int64_t has_ticker;
  /* From the true times in `origins` on, the common time gains so many seconds in each. Set before a service starts. */
  int64_t extra_speed, origins[CLOCKS];
  /* So many ns after `origins`, it stops gaining; 0 if that is not decided yet. */
  int64_t fast_length;
  /* Readers use `version % 2`, while a writer fills the other half. So they never wait for a writer. */
  struct change changes[2][CLOCKS];
};

#define CLOCK_FILE CLOCK_FOLDER "/clock"

/* Null if the file cannot be opened. */
static inline struct shared *map_shared(const char *path) {
  long file = KERNEL(SYS_openat, AT_FDCWD, (long)path, O_RDWR | O_CLOEXEC);
  if (file < 0) return 0;
  long memory = KERNEL(SYS_mmap, 0, sizeof(struct shared), PROT_READ | PROT_WRITE, MAP_SHARED, file);
  KERNEL(SYS_close, file);
  return memory < 0 ? 0 : (struct shared *)memory;
}

static inline int64_t true_now(clockid_t clock) {
  struct timespec now = {0, 0};
  KERNEL(SYS_clock_gettime, clock, (long)&now);
  return now.tv_sec * SECOND + now.tv_nsec;
}

static inline int64_t common_now(struct shared *shared, clockid_t clock) {
  int64_t now = true_now(clock), elapsed = now - shared->origins[clock], length = shared->fast_length;
  return now + (length && elapsed > length ? length : elapsed) * shared->extra_speed;
}

/* The true time at which the common time reaches this one. */
static inline int64_t to_true_time(struct shared *shared, clockid_t clock, int64_t common) {
  int64_t origin = shared->origins[clock], length = shared->fast_length, lead = length * shared->extra_speed;
  if (length && common - lead > origin + length) return common - lead;
  return origin + (common - origin + shared->extra_speed) / (1 + shared->extra_speed);
}

/* `amount` * `by` / `per` without an overflow. */
static inline int64_t scaled(int64_t amount, int64_t by, int64_t per) {
  return amount / per * by + amount % per * by / per;
}

/* How much a clock has gained on its course because of its rate. */
static inline int64_t gained(struct course course, int64_t now) {
  return scaled(now - course.since, MILLION + course.ppm, MILLION) - (now - course.since);
}

/*
 * The first process that sees a change decides when it happens. So this is after all readings on the old course, and
 * a clock that slows down does not step back, however late the writer was.
 */
static inline struct course find_course(struct shared *shared, int64_t version, clockid_t clock) {
  struct change *change = &shared->changes[version % 2][clock];
  if (__atomic_load_n(&change->at, __ATOMIC_ACQUIRE) < 0) {
    __sync_bool_compare_and_swap(&change->at, -version, common_now(shared, clock));
  }
  int64_t at = __atomic_load_n(&change->at, __ATOMIC_ACQUIRE);
  return (struct course){at, change->before.ahead + gained(change->before, at), change->ppm};
}

/* A clock at one moment. */
struct reading {
  int64_t version, now, monotonic_ahead;
  struct course course;
};

static inline struct reading read_clock(struct shared *shared, clockid_t clock) {
  struct reading reading;
  do {
    reading.version = __atomic_load_n(&shared->version, __ATOMIC_ACQUIRE);
    reading.course = find_course(shared, reading.version, clock);
    reading.monotonic_ahead = find_course(shared, reading.version, CLOCK_MONOTONIC).ahead;
    reading.now = common_now(shared, clock);
    __atomic_thread_fence(__ATOMIC_ACQUIRE);
  } while (reading.version != __atomic_load_n(&shared->version, __ATOMIC_RELAXED));
  return reading;
}

/* The true time until the common time stops gaining. It means nothing before `fast_length` is set. */
static inline int64_t fast_time_left(struct shared *shared) {
  return shared->origins[CLOCK_MONOTONIC] + shared->fast_length - true_now(CLOCK_MONOTONIC);
}

/* How much faster than the true ones all clocks run, in millionths. */
static inline int64_t read_ppm(struct shared *shared) {
  int64_t ppm = shared->changes[__atomic_load_n(&shared->version, __ATOMIC_ACQUIRE) % 2][CLOCK_MONOTONIC].ppm;
  if (shared->fast_length && fast_time_left(shared) < 0) return ppm;
  return ppm + (MILLION + ppm) * shared->extra_speed;
}

/* The clock from which we answer for this one; -1 if it stays true, such as those for CPU time. */
static inline clockid_t source_of(clockid_t clock) {
  if (clock == CLOCK_REALTIME_COARSE) return CLOCK_REALTIME;
  if (clock == CLOCK_MONOTONIC_COARSE) return CLOCK_MONOTONIC;
  int is_ours = clock == CLOCK_REALTIME || clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_RAW ||
                clock == CLOCK_BOOTTIME;
  return is_ours ? clock : -1;
}

/* The time that a program is told. The harness sees it only for a server: a health check or a shell says nothing. */
static inline struct timespec answer(struct shared *shared, clockid_t source, int is_server) {
  struct reading reading = read_clock(shared, source);
  int64_t gain = gained(reading.course, reading.now), now = reading.now + reading.course.ahead + gain;
  if (is_server) __atomic_store_n(&shared->answered_monotonic, reading.monotonic_ahead + gain, __ATOMIC_RELAXED);
  if (is_server && source == CLOCK_REALTIME) {
    __atomic_store_n(&shared->answered_wall, reading.course.ahead + gain, __ATOMIC_RELAXED);
    __atomic_store_n(&shared->answered_at, reading.now, __ATOMIC_RELAXED);
    __atomic_store_n(&shared->answered_version, reading.version + 1, __ATOMIC_RELEASE);
  }
  return (struct timespec){now / SECOND, now % SECOND};
}
