/* What the listener must know about a sync before the disk may drop its pages. */
#include <dirent.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

static int count_descriptors(pid_t process, const struct stat *file) {
  char path[32];
  sprintf(path, "/proc/%d/fd", process);
  DIR *links = opendir(path);
  if (!links) return 0;
  int count = 0;
  for (struct dirent *link; (link = readdir(links));) {
    struct stat other;
    count += !fstatat(dirfd(links), link->d_name, &other, 0) && other.st_dev == file->st_dev && other.st_ino == file->st_ino;
  }
  closedir(links);
  return count;
}

/*
 * Finds the regular file behind a descriptor. Returns 0 if it has other descriptors too: Linux reports a failure to
 * each of them, and we fail only one call.
 */
static int find_unshared_file(pid_t thread, int descriptor, struct stat *file) {
  char link[48];
  sprintf(link, "/proc/%d/fd/%d", thread, descriptor);
  if (stat(link, file) || !S_ISREG(file->st_mode)) return 0;
  DIR *processes = opendir("/proc");
  if (!processes) return 0;
  int count = 0;
  for (struct dirent *process; (process = readdir(processes));) count += count_descriptors(atoi(process->d_name), file);
  closedir(processes);
  return count == 1;
}

/* Returns 0 if one of the threads has ended. */
static int share_process(pid_t thread, pid_t other) {
  char path[48];
  sprintf(path, "/proc/%d/task/%d", thread, other);
  return !stat(path, &(struct stat){});
}
