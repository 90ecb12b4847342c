/*
 * One thread of an idle Go program waits in `epoll_pwait` until the next timer is due. On a fast clock, that is too
 * long. If the call is interrupted, Go reads its clock again. Unlike a signal, this is invisible to the program.
 */

/* A thread of a Go program. */
struct thread {
  struct thread *next;
  pid_t id;
  /* Its file `syscall` in /proc. Opening that costs much more than reading it. */
  int file;
  /* The timeout of its `epoll_pwait` at the last look, in ms; -1 if it had none. */
  int timeout_ms;
  /* The true time of the last look, and one before that call began. Both are 0 at first, so a first look interrupts. */
  int64_t looked_at, began_after;
};

static struct thread *threads;

static void drop_threads(void) {
  for (struct thread *thread; (thread = threads); free(thread)) {
    threads = thread->next;
    close(thread->file);
  }
}

/* Returns -1 if the process is gone. */
static int add_threads(pid_t pid) {
  char path[64];
  sprintf(path, "/proc/%d/task", pid);
  become_owner(pid);
  DIR *folder = opendir(path);
  if (!folder) return -1;
  for (struct dirent *entry; (entry = readdir(folder));) {
    pid_t id = atoi(entry->d_name);
    struct thread *thread = id ? malloc(sizeof *thread) : 0;
    if (!thread) continue;
    sprintf(path, "/proc/%d/task/%d/syscall", pid, id);
    *thread = (struct thread){threads, id, open(path, O_RDONLY)};
    threads = thread;
  }
  return closedir(folder);
}

/* Returns -1 if it is not in `epoll_pwait` or waits for ever, and 0 if we may not know. */
static int read_timeout_ms(struct thread *thread) {
  char call[128] = "";
  if (!read_at(thread->file, call, sizeof call - 1, 0)) {
    become_owner(thread->id);
    if (!read_at(thread->file, call, sizeof call - 1, 0)) return 0;
  }
  unsigned long timeout = -1;
  if (atoi(call) == SYS_epoll_pwait) sscanf(call, "%*d %*x %*x %*x %lx", &timeout);
  return timeout;
}

/* Interrupts the calls whose timeout may have passed. Two calls with the same timeout count as one, which errs early. */
static void wake_threads(int64_t ppm) {
  int64_t now = true_now(CLOCK_MONOTONIC);
  for (struct thread *thread = threads; thread; thread = thread->next) {
    int timeout_ms = read_timeout_ms(thread);
    if (timeout_ms != thread->timeout_ms) thread->began_after = thread->looked_at;
    int64_t due = thread->began_after + scaled(timeout_ms * MILLION, MILLION, MILLION + ppm);
    if (timeout_ms >= 0 && (!thread->looked_at || due <= now)) ptrace(PTRACE_INTERRUPT, thread->id, 0, 0);
    thread->timeout_ms = timeout_ms;
    thread->looked_at = now;
  }
}
