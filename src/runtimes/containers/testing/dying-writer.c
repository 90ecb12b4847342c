/*
 * Starts writers that each move the wall clock by one more hour, and kills each a system call later than the one
 * before. Prints by how many hours the clock has moved after each: 0 or 1.
 */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* Returns whether the writer was killed before it had finished. */
static int write_and_die(long hours, int stops) {
  char offset[32];
  sprintf(offset, "%ld", hours * 3600 * 1000000000);
  int status, writer = fork();
  if (!writer) {
    setenv("SPLITBRAIN_SET_OFFSET_NS", offset, 1);
    ptrace(PTRACE_TRACEME, 0, 0, 0);
    execl("/bin/true", "true", NULL);
  }
  while (waitpid(writer, &status, 0) && WIFSTOPPED(status)) {
    if (stops--) ptrace(PTRACE_SYSCALL, writer, 0, 0);
    else kill(writer, SIGKILL);
  }
  return WIFSIGNALED(status);
}

int main(void) {
  time_t start = time(0);
  long hours = 0;
  for (int stops = 0; write_and_die(hours + 1, stops); stops += 2) {
    long shown = (time(0) - start) / 3600;
    printf("%ld", shown - hours);
    hours = shown;
  }
}
