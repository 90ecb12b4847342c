package main

/*
#include <pthread.h>
#include <time.h>

static void wait_200_ms(void) {
  pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  pthread_cond_t never = PTHREAD_COND_INITIALIZER;
  struct timespec deadline;
  clock_gettime(CLOCK_REALTIME, &deadline);
  long ns = deadline.tv_nsec + 200000000;
  deadline = (struct timespec){deadline.tv_sec + ns / 1000000000, ns % 1000000000};
  pthread_mutex_lock(&mutex);
  while (pthread_cond_timedwait(&never, &mutex, &deadline) == 0) continue;
}
*/
import "C"

import (
	"fmt"
	"os"
	"time"
)

func init() {
	if os.Args[1] == "wait-in-c" {
		C.wait_200_ms()
		fmt.Println(time.Since(started).Milliseconds())
	}
}
