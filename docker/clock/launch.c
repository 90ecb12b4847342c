/*
 * launch NAME ARGUMENTS...                becomes the program, which it finds in PATH
 * launch --file PATH NAME ARGUMENTS...    becomes the program at this path
 *
 * For a Go program or a static one, it first starts a tracer. That gives each Go program among the process and its
 * descendants the clocks of vdso.c, and wakes it in time. The tracer is a child, so the program keeps its process ID,
 * its signals and its exit code. It lets go of each process that becomes another kind of program.
 */
#include "file.h"
#include <dirent.h>
#include <err.h>
#include <errno.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include "programs.h"
#include "install.h"
#include "owner.h"
#include "wake.h"

/* How late a timer may be on the program's clock, unless waking it would take too much CPU time. */
#define WAKE_PERIOD (SECOND / 100)
#define MIN_WAKE_PERIOD (SECOND / 1000)
#define MAX_GO_PROCESSES 1024

static struct shared *shared;
static pid_t go_processes[MAX_GO_PROCESSES];
static int go_count;

/* Lets the harness tell why a node has not used its clocks yet: see src/runtimes/containers/clocks.ts. */
static void write_note(const char *kind, const char *program, const char *error) {
  int file = open(CLOCK_FOLDER "/obstacles", O_WRONLY | O_APPEND | O_CLOEXEC);
  if (file < 0) return;
  if (!shared || !shared->answered_version) dprintf(file, "%s\t%s\t%s\n", kind, program, error);
  close(file);
}

static void forget(pid_t pid) {
  for (int i = 0; i < go_count; i++) {
    if (go_processes[i] != pid) continue;
    go_processes[i] = go_processes[--go_count];
    write_note("ended", "", "");
  }
}

/* Returns whether to go on tracing the process. */
static int handle_exec(pid_t pid) {
  char link[32], program[PATH_MAX] = "";
  sprintf(link, "/proc/%d/exe", pid);
  become_owner(pid);
  forget(pid);
  enum kind kind = readlink(link, program, sizeof program - 1) < 0 ? OTHER_PROGRAM : classify(link, 0);
  if (kind == STATIC_PROGRAM) write_note("static", program, "");
  if (kind != GO_PROGRAM) return kind == STATIC_PROGRAM;
  if (install_vdso(pid)) {
    write_note("forbidden", program, strerror(errno));
  } else if (go_count < MAX_GO_PROCESSES) {
    go_processes[go_count++] = pid;
    write_note("began", program, "");
  }
  return 1;
}

static void handle_stop(pid_t pid, int status) {
  int event = status >> 16, signal = WSTOPSIG(status), request = PTRACE_CONT;
  if (event == PTRACE_EVENT_EXEC && !handle_exec(pid)) request = PTRACE_DETACH;
  /* A process that was stopped by a signal stays so until SIGCONT. */
  if (event == PTRACE_EVENT_STOP && signal != SIGTRAP) request = PTRACE_LISTEN;
  ptrace(request, pid, 0, event ? 0 : signal);
}

/* Wakes the Go programs if their clocks are fast. Returns the true time at which to do it again. */
static int64_t wake_all(void) {
  static int64_t last_ppm;
  int64_t ppm = shared ? read_ppm(shared) : 0;
  /* What we know about a wait holds only for one rate. */
  if (ppm != last_ppm) drop_threads();
  if (ppm > 0 || last_ppm > 0) {
    for (int i = threads ? 0 : go_count; i--;) {
      if (add_threads(go_processes[i])) forget(go_processes[i]);
    }
    wake_threads(ppm);
  }
  last_ppm = ppm;
  int64_t period = ppm > 0 ? scaled(WAKE_PERIOD, MILLION, MILLION + ppm) : WAKE_PERIOD;
  return true_now(CLOCK_MONOTONIC) + (period < MIN_WAKE_PERIOD ? MIN_WAKE_PERIOD : period);
}

static int changes_threads(int status) {
  return !WIFSTOPPED(status) || status >> 16 == PTRACE_EVENT_CLONE || status >> 16 == PTRACE_EVENT_EXEC;
}

/* Returns when no traced process is left. */
static void follow_processes(void) {
  sigset_t child;
  sigemptyset(&child);
  sigaddset(&child, SIGCHLD);
  for (int64_t wake_at = 0;;) {
    int status;
    pid_t pid = waitpid(-1, &status, __WALL | (go_count ? WNOHANG : 0));
    if (pid < 0) return;
    if (pid > 0 && changes_threads(status)) drop_threads();
    if (pid > 0 && WIFSTOPPED(status)) handle_stop(pid, status);
    else if (pid > 0) forget(pid);
    int64_t left = wake_at - true_now(CLOCK_MONOTONIC);
    if (left <= 0) wake_at = wake_all();
    else if (pid == 0) sigtimedwait(&child, 0, &(struct timespec){0, left});
  }
}

/* The tracer's life. It writes the result of attaching to `report`. */
static void trace(pid_t pid, int report) {
  sigset_t all;
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, 0);
  signal(SIGCHLD, SIG_DFL);
  setsid();
  long children = PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK | PTRACE_O_TRACECLONE;
  int error = ptrace(PTRACE_SEIZE, pid, 0, children | PTRACE_O_TRACEEXEC | PTRACE_O_TRACESYSGOOD) ? errno : 0;
  if (write(report, &error, sizeof error) < 0 || error) return;
  /* Somebody may wait until the program closes a pipe or a socket. */
  DIR *files = opendir("/proc/self/fd");
  for (struct dirent *entry; files && (entry = readdir(files));) {
    if (atoi(entry->d_name) != dirfd(files)) close(atoi(entry->d_name));
  }
  follow_processes();
}

/* Returns 0, or the number of the error. */
static int start_tracer(void) {
  int report[2], error = EPERM;
  pid_t pid = getpid();
  /* With Yama, only ancestors may trace a process, unless it names others. */
  prctl(PR_SET_PTRACER, pid);
  if (pipe2(report, O_CLOEXEC)) return errno;
  /* Unlike after `fork`, the program's `wait` does not see this child. */
  long tracer = KERNEL(SYS_clone, 0);
  if (tracer < 0) return -tracer;
  if (tracer == 0) {
    trace(pid, report[1]);
    _exit(0);
  }
  close(report[1]);
  /* A policy may kill the tracer instead of refusing its call. */
  return read(report[0], &error, sizeof error) < 0 ? errno : error;
}

/* Linux would not give a traced program the rights of its file. */
static int gains_rights(const char *program) {
  struct stat file;
  if (geteuid() == 0 || stat(program, &file)) return 0;
  return file.st_mode & (S_ISUID | S_ISGID) || getxattr(program, "security.capability", 0, 0) > 0;
}

int main(int count, char **words) {
  int has_file = count > 2 && strcmp(words[1], "--file") == 0;
  if (count < 2) errx(64, "the service has no command");
  char **command = words + (has_file ? 3 : 1), path[PATH_MAX];
  const char *program = has_file ? words[2] : find_program(*command, path);
  if (needs_tracer(program)) {
    shared = map_shared(CLOCK_FILE);
    if (gains_rights(program)) write_note("privileged", program, "");
    else if ((errno = start_tracer())) write_note("forbidden", program, strerror(errno));
  }
  if (has_file) execv(program, command);
  else execvp(*command, command);
  err(errno == ENOENT ? 127 : 126, "%s", has_file ? program : *command);
}
