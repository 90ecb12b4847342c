/* Names the crash point of a call, such as sync:wal/#.log: what it does, and the pattern of its file in the node's data. */
#include <ctype.h>
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include "../clock/owner.h"

#define MAX_NAME 200
#define MAX_FOLDERS 32

/* A call that the listener sees. Its file is the path in one argument, from the descriptor in another; -1 is none. */
static const struct call {
  int number;
  const char *verb;
  int descriptor, path;
} CALLS[] = {
    {SYS_fsync, "sync", 0, -1},      {SYS_fdatasync, "sync", 0, -1},  {SYS_syncfs, "sync", 0, -1},
    {SYS_msync, "sync", -1, -1},     {SYS_renameat, "rename", 0, 1},  {SYS_renameat2, "rename", 0, 1},
    {SYS_unlinkat, "remove", 0, 1},
#ifdef SYS_rename /* arm64 has only the calls above. */
    {SYS_rename, "rename", -1, 0},   {SYS_unlink, "remove", -1, 0},   {SYS_rmdir, "remove", -1, 0},
#endif
};
#define CALL_COUNT (sizeof CALLS / sizeof *CALLS)

static char *data_folders[MAX_FOLDERS];
static int folder_count;

/* `list` has colons between the folders. Without any, all files are data. */
static void set_data_folders(char *list) {
  for (char *one = strtok(list, ":"); one && folder_count < MAX_FOLDERS; one = strtok(0, ":")) {
    char *real = realpath(one, 0);
    if (real && strcmp(real, "/")) data_folders[folder_count++] = real;
  }
}

/* The path within its data folder, or null if it is in none. */
static const char *find_in_data(const char *path) {
  if (*path != '/') return 0;
  if (folder_count == 0) return path[1] ? path + 1 : ".";
  for (int i = 0; i < folder_count; i++) {
    size_t length = strlen(data_folders[i]);
    if (strncmp(path, data_folders[i], length)) continue;
    if (path[length] == '/') return path + length + 1;
    if (!path[length]) return ".";
  }
  return 0;
}

static int read_text(pid_t pid, uint64_t address, char text[PATH_MAX]) {
  char path[32];
  sprintf(path, "/proc/%d/mem", pid);
  int memory = open(path, O_RDONLY);
  if (memory < 0) return 0;
  long size = pread(memory, text, PATH_MAX, address);
  close(memory);
  return size > 0 && memchr(text, 0, size);
}

/* Returns 0 if the kernel does not let us see the path. */
static int find_path(const struct call *call, const struct seccomp_notif *request, char path[2 * PATH_MAX]) {
  char link[48], given[PATH_MAX] = "", folder[PATH_MAX];
  int descriptor = call->descriptor < 0 ? AT_FDCWD : (int)request->data.args[call->descriptor];
  if (call->path >= 0 && !read_text(request->pid, request->data.args[call->path], given)) return 0;
  *path = 0;
  if (*given != '/') {
    if (descriptor == AT_FDCWD) sprintf(link, "/proc/%d/cwd", request->pid);
    else sprintf(link, "/proc/%d/fd/%d", request->pid, descriptor);
    long size = readlink(link, path, PATH_MAX - 1);
    if (size < 0) return 0;
    path[size] = 0;
  }
  if (call->path < 0) return 1;
  /* Its folder may be given with dots or through a symbolic link. */
  char *last = strrchr(strcat(strcat(path, "/"), given), '/');
  *last = 0;
  if (realpath(*path ? path : "/", folder)) {
    strcpy(given, last + 1);
    strcat(strcat(strcpy(path, folder[1] ? folder : ""), "/"), given);
  } else *last = '/';
  return 1;
}

static size_t count_while(const char *text, int (*is_meant)(int)) {
  size_t count = 0;
  while (is_meant((unsigned char)text[count])) count++;
  return count;
}

/* Appends a path in which # stands for each number, hash or random word, and for several with dashes between them. */
static void append_pattern(char name[MAX_NAME], const char *path) {
  char *end = strchr(name, 0), *limit = name + MAX_NAME - 2;
  while (*path && end < limit && strcmp(path, " (deleted)")) {
    size_t length = count_while(path, isalnum), letters = count_while(path, isalpha);
    int is_hex = count_while(path, isxdigit) == length, follows_number = end[-1] == '-' && end[-2] == '#';
    int is_number = letters < length || (is_hex && length >= 4 && follows_number);
    /* log12 keeps its word, and so does db1, although that is also a number in hex. */
    int has_word = !(is_hex && length >= 4) && letters + count_while(path + letters, isdigit) == length;
    size_t kept = !is_number ? length : has_word ? letters : 0;
    for (size_t i = 0; i < kept && end < limit; i++) *end++ = path[i];
    if (is_number && follows_number && !kept) end--;
    else if (is_number) *end++ = '#';
    if (!length) *end++ = isgraph((unsigned char)*path) ? *path : '?';
    path += length ?: 1;
  }
  *end = 0;
}

/* Returns 0 if the call is not about the node's data. A file that cannot be seen has the pattern ?. */
static int name_point(const struct seccomp_notif *request, char name[MAX_NAME]) {
  const struct call *call = CALLS;
  while (call->number != request->data.nr) call++;
  char path[2 * PATH_MAX];
  const char *file = "?";
  if (call->number == SYS_msync) {
    if (!(request->data.args[2] & MS_SYNC)) return 0;
  } else if (find_path(call, request, path) || (become_owner(request->pid), find_path(call, request, path))) {
    file = find_in_data(path);
  }
  if (!file) return 0;
  sprintf(name, "%s:", call->verb);
  append_pattern(name, file);
  return 1;
}
