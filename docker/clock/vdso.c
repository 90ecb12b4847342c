/*
 * The clocks of a Go program. Go does not ask the C library for the time, but the vDSO: a small library that the kernel
 * maps into each process. The launcher gives the program this one instead. Nobody relocates it, so it must not contain
 * addresses or call other libraries.
 */
#include "file.h"
#include <sys/socket.h>
#include <sys/time.h>
#include "vdso.h"

#ifdef __aarch64__
#define VDSO(name) __kernel_##name
/* Go's signal handler may expect its goroutine in this register. */
register long goroutine __asm__("x28");
#else
#define VDSO(name) __vdso_##name
#endif

#define CHECK_PERIOD (SECOND / 10)
#define MAX_CHECKED_FILES 1024
/* Linux maps shared libraries much further from a program than this. */
#define MAX_CODE_SIZE (1L << 30)

extern char __ehdr_start[] __attribute__((visibility("hidden")));

/* Go calls `listen` without us, so we look for the result. */
static int is_server(struct variables *variables) {
  if (variables->is_server) return 1;
  int64_t now = true_now(CLOCK_MONOTONIC);
  if (now < variables->next_check) return 0;
  variables->next_check = now + CHECK_PERIOD;
  for (int file = 0; file < MAX_CHECKED_FILES; file++) {
    int is_listening = 0, size = sizeof is_listening;
    KERNEL(SYS_getsockopt, file, SOL_SOCKET, SO_ACCEPTCONN, (long)&is_listening, (long)&size);
    if (!is_listening) continue;
    /* The launcher makes Go's timers follow. */
    variables->shared->has_waited = 1;
    return variables->is_server = 1;
  }
  return 0;
}

/* A shared C library gets the true time, because clock.so converts all deadlines before they reach it. */
static int tell_time(void *caller, clockid_t clock, struct timespec *time) {
  struct variables *variables = (void *)((long)__ehdr_start + VARIABLES_OFFSET);
  if (!variables->shared) variables->shared = map_shared(CLOCK_FILE);
  int is_program = __builtin_labs((long)caller - variables->entry) < MAX_CODE_SIZE;
  clockid_t source = source_of(clock);
  if (source < 0 || !is_program || !variables->shared) return KERNEL(SYS_clock_gettime, clock, (long)time);
  *time = answer(variables->shared, source, is_server(variables));
  return 0;
}

int VDSO(clock_gettime)(clockid_t clock, struct timespec *time) {
  return tell_time(__builtin_return_address(0), clock, time);
}

int VDSO(gettimeofday)(struct timeval *time, struct timezone *zone) {
  struct timespec now;
  tell_time(__builtin_return_address(0), CLOCK_REALTIME, &now);
  if (time) *time = (struct timeval){now.tv_sec, now.tv_nsec / 1000};
  if (zone) *zone = (struct timezone){0, 0};
  return 0;
}

time_t VDSO(time)(time_t *result) {
  struct timespec now;
  tell_time(__builtin_return_address(0), CLOCK_REALTIME, &now);
  if (result) *result = now.tv_sec;
  return now.tv_sec;
}
