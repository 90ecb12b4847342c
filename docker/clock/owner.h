#include <stdio.h>
#include <sys/fsuid.h>
#include <sys/stat.h>

/* Without the capability SYS_PTRACE, even root can look into a process in /proc only as its user. */
static void become_owner(pid_t pid) {
  char path[32];
  struct stat folder;
  sprintf(path, "/proc/%d", pid);
  if (stat(path, &folder)) return;
  setfsgid(folder.st_gid);
  setfsuid(folder.st_uid);
}
