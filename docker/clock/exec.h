/* Shells and other programs start Go programs through the launcher, because those would not use clock.so. */
#include <spawn.h>

#define LAUNCHER CLOCK_FOLDER "/launch"

/* After `fork`, the search for a function could wait for a lock that another thread held. */
static __typeof__(execve) *next_execve;
static __typeof__(execvpe) *next_execvpe;

__attribute__((constructor)) static void find_exec_functions(void) {
  next_execve = NEXT(execve);
  next_execvpe = NEXT(execvpe);
}

static int count_words(char *const words[]) {
  int count = 0;
  while (words && words[count]) count++;
  return count;
}

/* If the program at `path` needs the launcher, returns the result of `start`, which may use `command`. */
#define LAUNCH_IF_NEEDED(path, start)                                           \
  const char *program = path;                                                   \
  if (needs_tracer(program) && is_executable(LAUNCHER)) {                       \
    int count = count_words(words);                                             \
    char *command[count + 4];                                                   \
    command[0] = LAUNCHER, command[1] = "--file", command[2] = (char *)program; \
    memcpy(command + 3, words, count * sizeof *words);                          \
    command[count + 3] = 0;                                                     \
    return start;                                                               \
  }

int execve(const char *path, char *const words[], char *const variables[]) {
  if (!next_execve) find_exec_functions();
  LAUNCH_IF_NEEDED(path, next_execve(LAUNCHER, command, variables))
  return next_execve(path, words, variables);
}

int execvpe(const char *name, char *const words[], char *const variables[]) {
  char path[PATH_MAX];
  if (!next_execve) find_exec_functions();
  LAUNCH_IF_NEEDED(find_program(name, path), next_execve(LAUNCHER, command, variables))
  return next_execvpe(name, words, variables);
}

int execv(const char *path, char *const words[]) {
  return execve(path, words, environ);
}

int execvp(const char *name, char *const words[]) {
  return execvpe(name, words, environ);
}

#define SPAWN(function, path)                                                                        \
  int function(pid_t *child, const char *name, const posix_spawn_file_actions_t *actions,            \
               const posix_spawnattr_t *options, char *const words[], char *const variables[]) {     \
    LAUNCH_IF_NEEDED(path, NEXT(posix_spawn)(child, LAUNCHER, actions, options, command, variables)) \
    return NEXT(function)(child, name, actions, options, words, variables);                          \
  }

SPAWN(posix_spawn, name)
SPAWN(posix_spawnp, find_program(name, (char[PATH_MAX]){}))
