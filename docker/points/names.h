/* Names the crash point of a call, such as sync:wal/#.log: what it does, and the pattern of its file in the node's data. */
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include "../clock/owner.h"
#include "patterns.h"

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
  for (char *folder = strtok(list, ":"); folder && folder_count < MAX_FOLDERS; folder = strtok(0, ":")) {
    char *real = realpath(folder, 0);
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

static int find_mapped_path(pid_t pid, uint64_t address, char path[2 * PATH_MAX]) {
  char line[2 * PATH_MAX];
  sprintf(line, "/proc/%d/maps", pid);
  FILE *maps = fopen(line, "r");
  if (!maps) return 0;
  int is_found = 0;
  for (uint64_t start, end; !is_found && fgets(line, sizeof line, maps);) {
    is_found = sscanf(line, "%lx-%lx %*s %*s %*s %*s %[^\n]", &start, &end, path) == 3 && start <= address && address < end;
  }
  fclose(maps);
  return is_found;
}

/* Returns 0 if the kernel does not let us see the path. */
static int find_path(const struct call *call, const struct seccomp_notif *request, char path[2 * PATH_MAX]) {
  if (call->number == SYS_msync) return find_mapped_path(request->pid, request->data.args[0], path);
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

/* The files of a process in /proc belong to its user, or to root if it has changed its user itself. */
static int find_path_as_anyone(const struct call *call, const struct seccomp_notif *request, char path[2 * PATH_MAX]) {
  if (find_path(call, request, path)) return 1;
  become_owner(request->pid);
  if (find_path(call, request, path)) return 1;
  setfsuid(geteuid()), setfsgid(getegid());
  return find_path(call, request, path);
}

/* What is known about the file of a call. */
struct naming {
  char name[MAX_NAME];
  /* The name without any template. A scenario may ask for it. */
  char plain_name[MAX_NAME];
  /* Whether the file was seen to be in the node's data. */
  int is_data;
};

/*
 * Returns 0 if the call is not about the node's data. A file that cannot be seen has the pattern ?. So has that of
 * `msync`, which takes long to find: we look for it only if the call `may_fail`.
 */
static int name_point(const struct seccomp_notif *request, int may_fail, struct naming *naming) {
  const struct call *call = CALLS;
  while (call->number != request->data.nr) call++;
  int is_mapped = call->number == SYS_msync;
  if (is_mapped && !(request->data.args[2] & MS_SYNC)) return 0;
  char path[2 * PATH_MAX];
  naming->is_data = (!is_mapped || may_fail) && find_path_as_anyone(call, request, path);
  const char *in_data = naming->is_data ? find_in_data(path) : "?";
  if (!in_data) return 0;
  char *file = strdupa(is_mapped ? "?" : in_data);
  sprintf(naming->name, "%s:", call->verb);
  append_pattern(strcpy(naming->plain_name, naming->name), file);
  mask_random_words(file);
  append_pattern(naming->name, file);
  return 1;
}
