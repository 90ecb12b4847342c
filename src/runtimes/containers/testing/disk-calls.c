/* disk-calls CASE [FILES...]: makes calls that the listener for crash points sees, and that Node cannot make. */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <unistd.h>

static void announce(int signal) { write(STDOUT_FILENO, "signal\n", 7); }

int main(int count, char **words) {
  if (!strcmp(words[1], "setuid") && (setgid(999) || setuid(999))) return 1;
  if (!strcmp(words[1], "signals")) {
    sigaction(SIGALRM, &(struct sigaction){.sa_handler = announce}, 0);
    setitimer(ITIMER_REAL, &(struct itimerval){{0, 10000}, {0, 10000}}, 0);
  }
  for (char **name = words + 2; *name; name++) {
    int file = open(*name, O_RDWR | O_CREAT, 0666);
    int failed = strcmp(words[1], "msync") ? fsync(file) : msync(mmap(0, 1, PROT_WRITE, MAP_SHARED, file, 0), 1, MS_SYNC);
    puts(failed ? strerror(errno) : "synced");
  }
  return 0;
}
