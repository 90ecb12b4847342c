/*
 * listen [--keep-ptrace] NAME ARGUMENTS...    becomes the program, which it finds in PATH
 *
 * First it starts a seccomp listener, which sees the syncs, renames and removals of the program and its descendants
 * in the folders of SPLITBRAIN_DATA. The listener counts them, and delays, holds or fails them as the orders in
 * channel.h say. It is a child, so the program keeps its process ID, its signals and its exit code.
 * The program loses the capability SYS_PTRACE, unless the option says that it is its own.
 */
#include <err.h>
#include <errno.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>
#include "channel.h"
#include "descriptors.h"
#include "names.h"
#include "rights.h"

#ifdef __aarch64__
#define ARCHITECTURE AUDIT_ARCH_AARCH64
#else
#define ARCHITECTURE AUDIT_ARCH_X86_64
#endif

/* Linux 5.19. Without it, a signal would interrupt a call that we hold, which a real disk never does. */
#define WAIT_KILLABLE_RECV (1 << 5)
/* Linux 6.6. The caller and the listener take turns on one core, which is quicker. */
#define SET_FLAGS _IOW('!', 4, uint64_t)
#define SYNC_WAKE_UP 1

/* Names may be random in ways that no pattern covers. After so many points, all new ones have the pattern *. */
#define MAX_POINTS 200
#define REPORT_MS 50
/* A report wakes several processes of Docker, so the count of a point that comes all the time can wait. */
#define ROUTINE_MS 1000
/* About so long a thread needs to notice that it is traced. */
#define TRACE_MS 2

static struct point {
  char name[MAX_NAME];
  long unreported;
  int64_t called_ms;
} points[MAX_POINTS + 3];
static int point_count;

static struct orders {
  int delay_ms, is_stalled, failure, trap, skips, holds_disk, is_except, is_resting, is_off, dropped, is_after;
  /* With a tab before and after each. */
  char points[MAX_MESSAGE + 2];
} orders;

/* The calls that have no answer yet. */
static struct waiting {
  uint64_t id;
  struct point *point;
  int64_t due_ms;
  int is_data;
  pid_t thread;
  /* -1 unless it syncs one file. */
  int descriptor;
} *waiting;
static int waiting_count;

/* The sync that fails as soon as its pages are dropped. It has no point if there is none. */
static struct waiting failing;
/* The thread that got the error, until another process makes a call. */
static pid_t answerable;

static int channel, listener, last_failure, skipped;
static long unreported_affected;
/* Where the current trap has caught a call. */
static struct point *held;
/* The thread that stands still after its call, and the trap that has stopped it. */
static pid_t stopped;
static int stopping_trap;
/* 0 if there is nothing to report. */
static int64_t report_ms;

static void report(const char *format, ...) {
  char line[2 * MAX_NAME];
  va_list values;
  va_start(values, format);
  send(channel, line, vsprintf(line, format, values), MSG_NOSIGNAL);
  va_end(values);
}

static void report_counts(void) {
  for (struct point *point = points; point < points + point_count; point++) {
    if (point->unreported) report("seen\t%ld\t%s\n", point->unreported, point->name);
    point->unreported = 0;
  }
  if (unreported_affected) report("affected\t%ld\n", unreported_affected);
  unreported_affected = report_ms = 0;
}

/* If the relay is gone, so is the run, and the disk works again. */
static void read_orders(void) {
  static char line[MAX_MESSAGE + 1];
  long size = recv(channel, line, MAX_MESSAGE, 0);
  int trap = orders.trap;
  memset(&orders, 0, offsetof(struct orders, points) + 1);
  if (size > 0) {
    line[size - 1] = 0;
    sscanf(line, "%d %d %d %d %d %d %d %d %d %d %d", &orders.delay_ms, &orders.is_stalled, &orders.failure, &orders.trap,
           &orders.skips, &orders.holds_disk, &orders.is_except, &orders.is_resting, &orders.is_off, &orders.dropped,
           &orders.is_after);
    strcat(strcpy(orders.points, strchrnul(line, '\t')), "\t");
  } else channel = -1;
  if (orders.trap != trap) held = 0, skipped = 0;
}

static struct point *find_point(char name[MAX_NAME]) {
  for (struct point *point = points; point < points + point_count; point++) {
    if (!strcmp(point->name, name)) return point;
  }
  char *pattern = strchr(name, ':') + 1;
  if (point_count >= MAX_POINTS && strcmp(pattern, "*")) return strcpy(pattern, "*"), find_point(name);
  strcpy(points[point_count].name, name);
  return &points[point_count++];
}

static int is_listed(const char *name) {
  char field[MAX_NAME + 2] = "\t";
  return !!strstr(orders.points, strcat(strcat(field, name), "\t"));
}

static int is_trapped(const struct point *point) { return orders.trap && is_listed(point->name) != orders.is_except; }

/* With no error, the kernel makes the call. */
static void answer(uint64_t id, int error) {
  struct seccomp_notif_resp response = {.id = id, .error = -error, .flags = error ? 0 : SECCOMP_USER_NOTIF_FLAG_CONTINUE};
  ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response);
}

/*
 * Lets a call go on, and stops its thread before its next instruction. No signal could stop a container's first process.
 * If the thread cannot be traced, it runs on until its next call that the trap holds.
 */
static void stop_after_call(const struct seccomp_notif *request) {
  if (!stopped && !ptrace(PTRACE_SEIZE, request->pid, 0, 0)) {
    stopped = request->pid, stopping_trap = orders.trap;
    ptrace(PTRACE_INTERRUPT, stopped, 0, 0);
    /* Linux may drop an answer that comes together with the interruption. */
    usleep(1000 * TRACE_MS);
  }
  answer(request->id, 0);
}

/* Returns whether it must try again, because the thread is still in its call. */
static int resume_if_due(void) {
  if (!stopped || (orders.trap == stopping_trap && !orders.is_resting)) return 0;
  if (waitpid(stopped, 0, __WALL | WNOHANG) == 0) return 1;
  ptrace(PTRACE_DETACH, stopped, 0, 0);
  return stopped = 0;
}

static void receive_call(void) {
  struct seccomp_notif request = {};
  struct naming naming;
  /* The caller may have been killed meanwhile. */
  if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &request)) return;
  if (!name_point(&request, orders.failure, &naming)) return answer(request.id, 0);
  struct point *point = find_point(is_listed(naming.plain_name) ? naming.plain_name : naming.name);
  point->unreported++;
  int is_affected = orders.delay_ms || orders.is_stalled;
  unreported_affected += is_affected;
  int64_t now = now_ms(), due_ms = now + (is_affected || now - point->called_ms > ROUTINE_MS ? REPORT_MS : ROUTINE_MS);
  if (!report_ms || due_ms < report_ms) report_ms = due_ms;
  point->called_ms = now;
  if (!held && is_trapped(point) && skipped++ >= orders.skips) {
    held = point;
    if (orders.is_after) stop_after_call(&request);
    report_counts();
    report("held\t%d\t%s\n", orders.trap, point->name);
    if (orders.is_after) return;
  }
  waiting = realloc(waiting, (waiting_count + 1) * sizeof *waiting);
  if (!waiting) _exit(1);
  int descriptor = request.data.nr == SYS_fsync || request.data.nr == SYS_fdatasync ? (int)request.data.args[0] : -1;
  waiting[waiting_count++] = (struct waiting){request.id, point, now + orders.delay_ms, naming.is_data, request.pid, descriptor};
}

static void begin_failure(const struct waiting *call) {
  last_failure = orders.failure;
  unreported_affected++;
  /* Before the node knows, because it may exit at once. */
  report_counts();
  struct stat file;
  if (!orders.is_resting && find_unshared_file(call->thread, call->descriptor, &file)) {
    report("failed\t%d\t%u:%u:%lu\n", last_failure, major(file.st_dev), minor(file.st_dev), file.st_ino);
    failing = *call;
  } else {
    report("failed\t%d\t\n", last_failure);
    answer(call->id, EIO);
  }
}

static void set_answerable(pid_t thread) {
  answerable = thread;
  report("answerable\t%d\n", thread != 0);
}

static void end_failure_if_due(void) {
  int is_dropped = orders.dropped == last_failure;
  if (!failing.point || !(is_dropped || orders.is_resting || channel < 0)) return;
  /* Somebody may have opened the file meanwhile. */
  set_answerable(is_dropped && find_unshared_file(failing.thread, failing.descriptor, &(struct stat){}) ? failing.thread : 0);
  answer(failing.id, EIO);
  failing.point = 0;
}

static void release(const struct waiting *call) {
  if (answerable && !share_process(answerable, call->thread)) set_answerable(0);
  int fails = orders.failure && orders.failure != last_failure && call->is_data && !strncmp(call->point->name, "sync:", 5);
  if (fails) begin_failure(call);
  else answer(call->id, 0);
}

/* Answers the calls that need not wait any more. Returns the time until there is more to do; -1 is never. */
static int do_what_is_due(void) {
  int64_t now = now_ms();
  if (report_ms && report_ms <= now) report_counts();
  int64_t next_ms = resume_if_due() ? now + TRACE_MS : report_ms ?: INT64_MAX;
  end_failure_if_due();
  int kept = 0;
  for (struct waiting *call = waiting; call < waiting + waiting_count; call++) {
    int is_held = failing.point || orders.is_stalled || (held && (orders.holds_disk || call->point == held));
    if (orders.is_resting || (!is_held && call->due_ms <= now)) release(call);
    else waiting[kept++] = *call;
    if (!is_held && call->due_ms > now && call->due_ms < next_ms) next_ms = call->due_ms;
  }
  waiting_count = kept;
  return next_ms == INT64_MAX ? -1 : next_ms - now;
}

/* The listener's life. It has the filter too, so it must never make one of those calls. */
static void serve(char **words) {
  sigset_t all;
  sigfillset(&all);
  sigprocmask(SIG_SETMASK, &all, 0);
  setsid();
  set_ptrace(1);
  load_templates();
  /* Somebody may wait until the program closes a pipe, or look for its name among the processes. */
  for (int file = 0; file < 3; file++) {
    if (file != channel && file != listener) close(file);
  }
  while (*++words) memset(*words, 0, strlen(*words));
  ioctl(listener, SET_FLAGS, SYNC_WAKE_UP);
  for (;;) {
    struct pollfd files[] = {{channel, POLLIN}, {orders.is_resting ? -1 : listener, POLLIN}};
    int timeout = do_what_is_due();
    if (orders.is_resting) report("resting\n");
    poll(files, 2, timeout);
    /* Orders come first, so they are in force as soon as they were sent. */
    if (files[0].revents) read_orders();
    else if (files[1].revents & POLLIN) receive_call();
  }
}

/* Returns the listener's descriptor, or -1. Programs for another architecture have other numbers, and pass. */
static int install_filter(void) {
  struct sock_filter rules[CALL_COUNT + 5] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, arch)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ARCHITECTURE, 0, CALL_COUNT + 1),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
      [CALL_COUNT + 3] = BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
  };
  for (size_t i = 0; i < CALL_COUNT; i++) {
    rules[3 + i] = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, CALLS[i].number, CALL_COUNT - i, 0);
  }
  struct sock_fprog filter = {CALL_COUNT + 5, rules};
  int flags = SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_SPEC_ALLOW | WAIT_KILLABLE_RECV;
  int file = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &filter);
  /* Without the capability SYS_ADMIN, the kernel demands that no program gains rights. Nothing can undo that. */
  if (file >= 0 || errno != EACCES || prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)) return file;
  return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &filter);
}

/* The relay keeps a copy of the descriptor. Without one, the calls would fail with ENOSYS if the listener died. */
static void report_ready(void) {
  union attachment attachment = {{CMSG_LEN(sizeof listener), SOL_SOCKET, SCM_RIGHTS}};
  memcpy(CMSG_DATA(&attachment.header), &listener, sizeof listener);
  struct msghdr message = {
      .msg_iov = &(struct iovec){"ready\n", 6},
      .msg_iovlen = 1,
      .msg_control = &attachment,
      .msg_controllen = sizeof attachment,
  };
  sendmsg(channel, &message, MSG_NOSIGNAL);
}

/* Appends to a variable that has colons between its items. */
static void append_item(const char *variable, const char *item) {
  char *before = getenv(variable) ?: "", *all;
  if (asprintf(&all, "%s%s%s", before, *before ? ":" : "", item) >= 0) setenv(variable, all, 1);
}

static void start_listener(char **words) {
  channel = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
  if (connect(channel, (struct sockaddr *)&ADDRESS, sizeof ADDRESS)) return;
  read_orders();
  if (orders.is_off) return;
  listener = install_filter();
  if (listener < 0) return report("obstacle\t%d\t%s\n", errno, strerror(errno));
  report_ready();
  /* Unlike after `fork`, the program's `wait` does not see this child. */
  if (syscall(SYS_clone, 0, 0, 0, 0, 0) == 0) serve(words);
  /* If the listener did not get its capability, Yama still lets it read this one process. */
  prctl(PR_SET_PTRACER, getpid());
  append_item("LD_PRELOAD", FOLDER "/retry.so");
  /* Otherwise a program with AddressSanitizer refuses to start after another library. */
  append_item("ASAN_OPTIONS", "verify_asan_link_order=0");
}

int main(int count, char **words) {
  int keeps_ptrace = count > 1 && !strcmp(words[1], "--keep-ptrace");
  char **command = words + 1 + keeps_ptrace;
  if (!*command) errx(64, "the service has no command");
  gain_ptrace(words);
  set_data_folders(strdup(getenv("SPLITBRAIN_DATA") ?: ""));
  start_listener(words);
  if (!keeps_ptrace) set_ptrace(0);
  execvp(*command, command);
  err(errno == ENOENT ? 127 : 126, "%s", *command);
}
