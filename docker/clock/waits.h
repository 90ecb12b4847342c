/*
 * What a program waits for by its clocks. The kernel waits by the true ones, so a length is divided by the rate, and
 * a deadline is converted. A wait or a timer that has begun keeps its rate.
 */
#include <limits.h>
#include <linux/futex.h>
#include <mqueue.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdarg.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/timerfd.h>
#include <threads.h>

/* Times before are of a monotonic clock, which starts at 0 with the machine. Times after mean "never". */
#define FIRST_WALL_SECOND 1000000000LL
#define LAST_WALL_SECOND 4000000000LL
/* 115 days in ns. Longer waits are not converted. */
#define LONGEST 10000000000000000LL

static void note_wait(void) {
  struct shared *shared = open_shared();
  if (is_server && !shared->has_waited) shared->has_waited = 1;
}

/* Rounded up: a program that wakes too early often waits again, for 0 ms, until it is time. */
static int64_t slowed(int64_t length, int64_t ppm) {
  if (length > LONGEST) return length;
  int64_t rate = MILLION + ppm;
  return length / rate * MILLION + (length % rate * MILLION + rate - 1) / rate;
}

/* How long the kernel must wait for a length on the program's clock, in the same unit of so many ns. */
static int64_t true_length_in(int64_t length, int64_t unit) {
  if (length <= 0) return length;
  note_wait();
  struct shared *shared = open_shared();
  int64_t left = shared->fast_length && length <= LONGEST ? fast_time_left(shared) : -1;
  int64_t result = slowed(length, read_ppm(shared));
  /* The part after the end of a fast clock takes its full time. */
  return left >= 0 && result > left / unit ? result + (result - left / unit) * shared->extra_speed : result;
}

static int64_t true_length(int64_t ns) {
  return true_length_in(ns, 1);
}

static int64_t true_us(int64_t us) {
  return true_length_in(us, 1000);
}

static void note_ticker(void) {
  struct shared *shared = open_shared();
  if (read_ppm(shared) > 0) shared->has_ticker = 1;
}

static int64_t shown_length(int64_t length) {
  return length > LONGEST ? length : scaled(length, MILLION + read_ppm(open_shared()), MILLION);
}

static int true_ms(int ms) {
  int64_t length = true_length_in(ms, MILLION);
  return length > INT_MAX ? INT_MAX : length;
}

/* Invalid times are not converted, so that the kernel refuses them. */
static int is_convertible(struct timespec time) {
  return time.tv_sec >= 0 && time.tv_sec < LAST_WALL_SECOND && time.tv_nsec >= 0 && time.tv_nsec < SECOND;
}

static struct timespec with(int64_t (*convert)(int64_t), struct timespec time) {
  if (!is_convertible(time)) return time;
  int64_t ns = convert(time.tv_sec * SECOND + time.tv_nsec);
  return (struct timespec){ns / SECOND, ns % SECOND};
}

static struct timeval with_us(int64_t (*convert)(int64_t), struct timeval time) {
  if (!is_convertible((struct timespec){time.tv_sec, time.tv_usec * 1000})) return time;
  int64_t us = convert(time.tv_sec * MILLION + time.tv_usec);
  return (struct timeval){us / MILLION, us % MILLION};
}

/* A null pointer means to wait without a limit. */
static struct timespec *true_timeout(const struct timespec *timeout, struct timespec *result) {
  if (!timeout) return 0;
  *result = with(true_length, *timeout);
  return result;
}

/* The true time at which the program's clock will reach a deadline. 0 switches a timer off. */
static struct timespec true_deadline(clockid_t clock, struct timespec deadline) {
  clockid_t source = source_of(clock);
  int64_t ns = deadline.tv_sec * SECOND + deadline.tv_nsec;
  if (source < 0 || !is_convertible(deadline) || ns == 0) return deadline;
  note_wait();
  struct course course = read_clock(open_shared(), source).course;
  int64_t length = ns - course.since - course.ahead;
  int64_t result = to_true_time(open_shared(), source, course.since + (length > 0 ? slowed(length, course.ppm) : 0));
  return (struct timespec){result / SECOND, result % SECOND};
}

/* For functions that do not say to which clock a deadline belongs. */
static clockid_t clock_of(const struct timespec *deadline) {
  return deadline && deadline->tv_sec > FIRST_WALL_SECOND ? CLOCK_REALTIME : CLOCK_MONOTONIC;
}

/* Events. */

int poll(struct pollfd *files, nfds_t count, int ms) {
  return NEXT(poll)(files, count, true_ms(ms));
}

int ppoll(struct pollfd *files, nfds_t count, const struct timespec *timeout, const sigset_t *signals) {
  struct timespec real;
  return NEXT(ppoll)(files, count, true_timeout(timeout, &real), signals);
}

/* glibc calls these two in programs that were compiled with _FORTIFY_SOURCE. */
int __poll_chk(struct pollfd *files, nfds_t count, int ms, size_t size) {
  return NEXT(__poll_chk)(files, count, true_ms(ms), size);
}

int __ppoll_chk(struct pollfd *files, nfds_t count, const struct timespec *timeout, const sigset_t *signals,
                size_t size) {
  struct timespec real;
  return NEXT(__ppoll_chk)(files, count, true_timeout(timeout, &real), signals, size);
}

int epoll_wait(int epoll, struct epoll_event *events, int count, int ms) {
  return NEXT(epoll_wait)(epoll, events, count, true_ms(ms));
}

int epoll_pwait(int epoll, struct epoll_event *events, int count, int ms, const sigset_t *signals) {
  return NEXT(epoll_pwait)(epoll, events, count, true_ms(ms), signals);
}

int epoll_pwait2(int epoll, struct epoll_event *events, int count, const struct timespec *timeout,
                 const sigset_t *signals) {
  struct timespec real;
  return NEXT(epoll_pwait2)(epoll, events, count, true_timeout(timeout, &real), signals);
}

int select(int count, fd_set *restrict readable, fd_set *restrict writable, fd_set *restrict failed,
           struct timeval *restrict timeout) {
  if (!timeout) return NEXT(select)(count, readable, writable, failed, 0);
  *timeout = with_us(true_us, *timeout);
  int result = NEXT(select)(count, readable, writable, failed, timeout);
  /* Linux leaves there what is left of it. */
  *timeout = with_us(shown_length, *timeout);
  return result;
}

int pselect(int count, fd_set *restrict readable, fd_set *restrict writable, fd_set *restrict failed,
            const struct timespec *restrict timeout, const sigset_t *restrict signals) {
  struct timespec real;
  return NEXT(pselect)(count, readable, writable, failed, true_timeout(timeout, &real), signals);
}

/* Sleep. */

int clock_nanosleep(clockid_t clock, int flags, const struct timespec *length, struct timespec *left) {
  if (source_of(clock) < 0) return NEXT(clock_nanosleep)(clock, flags, length, left);
  int is_deadline = flags & TIMER_ABSTIME;
  struct timespec real = is_deadline ? true_deadline(clock, *length) : with(true_length, *length);
  int result = NEXT(clock_nanosleep)(clock, flags, &real, left);
  if (result == EINTR && left && !is_deadline) *left = with(shown_length, *left);
  return result;
}

int nanosleep(const struct timespec *length, struct timespec *left) {
  struct timespec real = with(true_length, *length);
  int result = NEXT(nanosleep)(&real, left);
  if (result != 0 && errno == EINTR && left) *left = with(shown_length, *left);
  return result;
}

int usleep(useconds_t us) {
  return nanosleep(&(struct timespec){us / MILLION, us % MILLION * 1000}, 0);
}

unsigned int sleep(unsigned int seconds) {
  struct timespec time = {seconds, 0};
  return nanosleep(&time, &time) == 0 ? 0 : time.tv_sec;
}

int thrd_sleep(const struct timespec *length, struct timespec *left) {
  int result = clock_nanosleep(CLOCK_REALTIME, 0, length, left);
  return result == 0 ? 0 : result == EINTR ? -1 : -2;
}

/* Threads and queues. The C library calls its own functions directly, so each public one needs to be here. */

/* A null pointer means to wait without a limit. */
static const struct timespec *true_limit(clockid_t clock, const struct timespec *deadline, struct timespec *result) {
  if (!deadline) return 0;
  *result = true_deadline(clock, *deadline);
  return result;
}

#define LIST(...) __VA_ARGS__
/* A function whose last parameter is a deadline on the clock `on`. */
#define UNTIL(type, name, on, parameters, arguments)                    \
  type name(LIST parameters, const struct timespec *deadline) {         \
    struct timespec real;                                               \
    return NEXT(name)(LIST arguments, true_limit(on, deadline, &real)); \
  }

UNTIL(int, sem_timedwait, CLOCK_REALTIME, (sem_t *semaphore), (semaphore))
UNTIL(int, sem_clockwait, clock, (sem_t *semaphore, clockid_t clock), (semaphore, clock))
UNTIL(int, pthread_mutex_timedlock, CLOCK_REALTIME, (pthread_mutex_t *mutex), (mutex))
UNTIL(int, pthread_mutex_clocklock, clock, (pthread_mutex_t *mutex, clockid_t clock), (mutex, clock))
UNTIL(int, pthread_rwlock_timedrdlock, CLOCK_REALTIME, (pthread_rwlock_t *lock), (lock))
UNTIL(int, pthread_rwlock_clockrdlock, clock, (pthread_rwlock_t *lock, clockid_t clock), (lock, clock))
UNTIL(int, pthread_rwlock_timedwrlock, CLOCK_REALTIME, (pthread_rwlock_t *lock), (lock))
UNTIL(int, pthread_rwlock_clockwrlock, clock, (pthread_rwlock_t *lock, clockid_t clock), (lock, clock))
UNTIL(int, pthread_cond_timedwait, clock_of(deadline), (pthread_cond_t *condition, pthread_mutex_t *mutex),
      (condition, mutex))
UNTIL(int, pthread_cond_clockwait, clock, (pthread_cond_t *condition, pthread_mutex_t *mutex, clockid_t clock),
      (condition, mutex, clock))
UNTIL(int, pthread_timedjoin_np, CLOCK_REALTIME, (pthread_t thread, void **result), (thread, result))
UNTIL(int, pthread_clockjoin_np, clock, (pthread_t thread, void **result, clockid_t clock), (thread, result, clock))
UNTIL(int, cnd_timedwait, CLOCK_REALTIME, (cnd_t *condition, mtx_t *mutex), (condition, mutex))
UNTIL(int, mtx_timedlock, CLOCK_REALTIME, (mtx_t *mutex), (mutex))
UNTIL(int, mq_timedsend, CLOCK_REALTIME, (mqd_t queue, const char *text, size_t size, unsigned priority),
      (queue, text, size, priority))
UNTIL(ssize_t, mq_timedreceive, CLOCK_REALTIME, (mqd_t queue, char *text, size_t size, unsigned *priority),
      (queue, text, size, priority))

/* Timers. */

static struct itimerspec true_timer(int flags, const struct itimerspec *timer) {
  const struct timespec *first = &timer->it_value;
  if (timer->it_interval.tv_sec || timer->it_interval.tv_nsec) note_ticker();
  int is_deadline = flags & TIMER_ABSTIME;
  return (struct itimerspec){
      with(true_length, timer->it_interval),
      is_deadline ? true_deadline(clock_of(first), *first) : with(true_length, *first),
  };
}

static void show_timer(struct itimerspec *timer) {
  if (!timer) return;
  timer->it_interval = with(shown_length, timer->it_interval);
  timer->it_value = with(shown_length, timer->it_value);
}

#define TIMER(set, get, type)                                                                         \
  int set(type timer, int flags, const struct itimerspec *value, struct itimerspec *old) {            \
    struct itimerspec real = true_timer(flags, value);                                                \
    int result = NEXT(set)(timer, flags, &real, old);                                                 \
    if (result == 0) show_timer(old);                                                                 \
    return result;                                                                                    \
  }                                                                                                   \
  int get(type timer, struct itimerspec *value) {                                                     \
    int result = NEXT(get)(timer, value);                                                             \
    if (result == 0) show_timer(value);                                                               \
    return result;                                                                                    \
  }

TIMER(timerfd_settime, timerfd_gettime, int)
TIMER(timer_settime, timer_gettime, timer_t)

static struct itimerval with_both(int64_t (*convert)(int64_t), struct itimerval timer) {
  return (struct itimerval){with_us(convert, timer.it_interval), with_us(convert, timer.it_value)};
}

/* The other two timers count CPU time. */
int setitimer(__itimer_which_t which, const struct itimerval *restrict value, struct itimerval *restrict old) {
  if (which != ITIMER_REAL || !value) return NEXT(setitimer)(which, value, old);
  if (value->it_interval.tv_sec || value->it_interval.tv_usec) note_ticker();
  struct itimerval real = with_both(true_us, *value);
  int result = NEXT(setitimer)(which, &real, old);
  if (result == 0 && old) *old = with_both(shown_length, *old);
  return result;
}

int getitimer(__itimer_which_t which, struct itimerval *value) {
  int result = NEXT(getitimer)(which, value);
  if (result == 0 && which == ITIMER_REAL) *value = with_both(shown_length, *value);
  return result;
}

/* System calls by number. */

#ifndef FUTEX_LOCK_PI2
#define FUTEX_LOCK_PI2 13
#endif

/* The fourth argument of a futex call. For other operations than these, it is no time. */
static const struct timespec *true_futex_limit(long operation, const struct timespec *limit, struct timespec *result) {
  clockid_t clock = operation & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  switch (operation & FUTEX_CMD_MASK) {
    case FUTEX_WAIT: return true_timeout(limit, result);
    case FUTEX_LOCK_PI: return true_limit(CLOCK_REALTIME, limit, result);
    case FUTEX_LOCK_PI2:
    case FUTEX_WAIT_BITSET:
    case FUTEX_WAIT_REQUEUE_PI: return true_limit(clock, limit, result);
    default: return limit;
  }
}

/*
 * Programs in Rust and C++ wait for other threads through this function. Others ask it for the time, and give that as
 * a deadline to the C library, or the other way round. So both ways must show and expect the same clocks.
 */
long syscall(long number, ...) {
  long a[6];
  va_list list;
  va_start(list, number);
  for (int i = 0; i < 6; i++) a[i] = va_arg(list, long);
  va_end(list);
  struct timespec real;
  switch (number) {
    case SYS_clock_gettime:
      if (a[1]) return clock_gettime(a[0], (void *)a[1]);
      break;
    case SYS_gettimeofday: return gettimeofday((void *)a[0], (void *)a[1]);
#ifdef SYS_time
    case SYS_time: return time((void *)a[0]);
#endif
    case SYS_nanosleep:
      if (a[0]) return nanosleep((void *)a[0], (void *)a[1]);
      break;
    case SYS_clock_nanosleep: {
      if (!a[2]) break;
      int error = clock_nanosleep(a[0], a[1], (void *)a[2], (void *)a[3]);
      if (error) errno = error;
      return error ? -1 : 0;
    }
    case SYS_timerfd_settime:
      if (a[2]) return timerfd_settime(a[0], a[1], (void *)a[2], (void *)a[3]);
      break;
    case SYS_timerfd_gettime: return timerfd_gettime(a[0], (void *)a[1]);
    case SYS_mq_timedsend:
    case SYS_mq_timedreceive: a[4] = (long)true_limit(CLOCK_REALTIME, (void *)a[4], &real); break;
    case SYS_futex: a[3] = (long)true_futex_limit(a[1], (void *)a[3], &real); break;
#ifdef SYS_futex_waitv
    case SYS_futex_waitv: a[3] = (long)true_limit(a[4], (void *)a[3], &real); break;
#endif
  }
  return NEXT(syscall)(number, a[0], a[1], a[2], a[3], a[4], a[5]);
}
