/*
 * Waits 200 ms in every way in which timeouts and timers follow the clocks of clock.so. Prints how many ms passed each
 * time on the true clock, and on the program's monotonic and wall clocks.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <threads.h>
#include <time.h>
#include <unistd.h>

#define MS 1000000L
/* musl has no linux/futex.h. */
#define FUTEX_WAIT_PRIVATE 128
#define FUTEX_WAIT_BITSET_PRIVATE 137
static const struct timespec length = {0, 200 * MS};

static struct timespec later(struct timespec time) {
  time.tv_nsec += length.tv_nsec;
  time.tv_sec += time.tv_nsec / (1000 * MS);
  time.tv_nsec %= 1000 * MS;
  return time;
}

static struct timespec after(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  return later(time);
}

/* Two other ways to ask for the wall clock. */
static struct timespec after_system_call(long number) {
  struct timespec time;
  struct timeval rough;
  if (number == SYS_clock_gettime) {
    syscall(number, CLOCK_REALTIME, &time);
    return later(time);
  }
  syscall(number, &rough, 0);
  return later((struct timespec){rough.tv_sec, rough.tv_usec * 1000});
}

static double ms(struct timespec time) { return time.tv_sec * 1e3 + time.tv_nsec / 1e6; }

static double shown(clockid_t clock) {
  struct timespec now;
  clock_gettime(clock, &now);
  return ms(now);
}

/* clock.so leaves this clock alone. */
static double true_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_TAI, &now);
  return ms(now);
}

static void use_condition(clockid_t clock) {
  pthread_condattr_t attributes;
  pthread_condattr_init(&attributes);
  pthread_condattr_setclock(&attributes, clock);
  pthread_cond_t condition;
  pthread_cond_init(&condition, &attributes);
  pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  pthread_mutex_lock(&mutex);
  struct timespec deadline = after(clock);
  while (pthread_cond_timedwait(&condition, &mutex, &deadline) != ETIMEDOUT) {}
}

static void *idle(void *unused) {
  for (;;) pause();
}

static void use_c11(int is_condition) {
  mtx_t mutex;
  cnd_t condition;
  mtx_init(&mutex, mtx_timed);
  cnd_init(&condition);
  mtx_lock(&mutex);
  struct timespec deadline = after(CLOCK_REALTIME);
  if (!is_condition) mtx_timedlock(&mutex, &deadline);
  else while (cnd_timedwait(&condition, &mutex, &deadline) != thrd_timedout) {}
}

static void use_timer_file(int flags, struct timespec first) {
  int file = timerfd_create(CLOCK_MONOTONIC, 0);
  struct itimerspec timer = {{0, 0}, first}, left;
  timerfd_settime(file, flags, &timer, 0);
  timerfd_gettime(file, &left);
  if (ms(left.it_value) > 201) printf("timerfd_gettime: wrong\n");
  uint64_t count;
  if (read(file, &count, sizeof count) != sizeof count) printf("timerfd: no event\n");
  close(file);
}

static void ignore(int number) {}

static void use_interval(void) {
  struct itimerval timer = {{0, 0}, {0, 200000}};
  sigset_t none;
  sigemptyset(&none);
  setitimer(ITIMER_REAL, &timer, 0);
  sigsuspend(&none);
}

static void use_timer(void) {
  timer_t timer;
  timer_create(CLOCK_MONOTONIC, 0, &timer);
  struct itimerspec value = {{0, 0}, length};
  sigset_t none;
  sigemptyset(&none);
  timer_settime(timer, 0, &value, 0);
  sigsuspend(&none);
}

#define TRY(name, wait)                                                                           \
  do {                                                                                            \
    double began = true_ms(), monotonic = shown(CLOCK_MONOTONIC), wall = shown(CLOCK_REALTIME);   \
    wait;                                                                                         \
    printf("%s %.1f %.1f %.1f\n", name, true_ms() - began, shown(CLOCK_MONOTONIC) - monotonic,    \
           shown(CLOCK_REALTIME) - wall);                                                         \
    fflush(stdout);                                                                               \
  } while (0)

int main(void) {
  int epoll = epoll_create1(0), word = 0;
  struct epoll_event event;
  struct timeval interval = {0, 200000};
  struct timespec deadline;
  sem_t semaphore;
  sem_init(&semaphore, 0, 0);
  sigset_t alarms;
  sigemptyset(&alarms);
  sigaddset(&alarms, SIGALRM);
  sigprocmask(SIG_BLOCK, &alarms, 0);
  signal(SIGALRM, ignore);
  pthread_t thread;
  pthread_create(&thread, 0, idle, 0);
  struct timezone zone;
  if (syscall(SYS_gettimeofday, 0, &zone) != 0) printf("gettimeofday: needs a time\n");
  TRY("epoll_wait", epoll_wait(epoll, &event, 1, 200));
  TRY("epoll_pwait", epoll_pwait(epoll, &event, 1, 200, 0));
  TRY("poll", poll(0, 0, 200));
  TRY("ppoll", ppoll(0, 0, &length, 0));
  TRY("select", select(0, 0, 0, 0, &interval));
  TRY("pselect", pselect(0, 0, 0, 0, &length, 0));
  TRY("nanosleep", nanosleep(&length, 0));
  TRY("usleep", usleep(200000));
  TRY("clock_nanosleep", clock_nanosleep(CLOCK_MONOTONIC, 0, &length, 0));
  TRY("clock_nanosleep-until", (deadline = after(CLOCK_MONOTONIC),
                                clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &deadline, 0)));
  TRY("sem_timedwait", (deadline = after(CLOCK_REALTIME), sem_timedwait(&semaphore, &deadline)));
  TRY("condition-wall", use_condition(CLOCK_REALTIME));
  TRY("condition-monotonic", use_condition(CLOCK_MONOTONIC));
  TRY("futex", syscall(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0, &length, 0, 0));
  TRY("futex-until", (deadline = after(CLOCK_MONOTONIC),
                      syscall(SYS_futex, &word, FUTEX_WAIT_BITSET_PRIVATE, 0, &deadline, 0, -1)));
  TRY("timerfd", use_timer_file(0, length));
  TRY("timerfd-until", use_timer_file(TFD_TIMER_ABSTIME, after(CLOCK_MONOTONIC)));
  TRY("setitimer", use_interval());
  TRY("timer", use_timer());
  TRY("cnd_timedwait", use_c11(1));
  TRY("mtx_timedlock", use_c11(0));
  TRY("thrd_sleep", thrd_sleep(&length, 0));
  TRY("join", (deadline = after(CLOCK_REALTIME), pthread_timedjoin_np(thread, 0, &deadline)));
  TRY("SYS_clock_gettime", (deadline = after_system_call(SYS_clock_gettime), sem_timedwait(&semaphore, &deadline)));
  TRY("SYS_gettimeofday", (deadline = after_system_call(SYS_gettimeofday), sem_timedwait(&semaphore, &deadline)));
  TRY("SYS_clock_nanosleep", (deadline = after(CLOCK_REALTIME),
                              syscall(SYS_clock_nanosleep, CLOCK_REALTIME, TIMER_ABSTIME, &deadline, 0)));
  return 0;
}
