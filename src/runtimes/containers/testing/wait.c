/*
 * Waits until another thread wakes it. Exits with 0 if that works, and with 1 if it noticed only the deadline.
 *
 * Its dlsym is that of glibc before version 2.36: it returns the oldest version of a function.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <pthread.h>
#include <time.h>
#include <unistd.h>

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
static int is_woken;

void *dlsym(void *restrict library, const char *restrict name) {
  void *oldest = dlvsym(library, name, "GLIBC_2.2.5");
  return oldest ? oldest : dlvsym(library, name, "GLIBC_2.17");
}

static void *wake(void *nothing) {
  usleep(100000);
  pthread_mutex_lock(&mutex);
  is_woken = 1;
  pthread_cond_signal(&condition);
  pthread_mutex_unlock(&mutex);
  return nothing;
}

int main(void) {
  struct timespec deadline = {time(0) + 5, 0};
  pthread_t waker;
  int error = pthread_create(&waker, 0, wake, 0);
  pthread_mutex_lock(&mutex);
  while (!is_woken && !error) error = pthread_cond_timedwait(&condition, &mutex, &deadline);
  return error != 0;
}
