/*
 * retry.so is loaded into a node's programs. Until the listener has received a call, a signal interrupts it, which no
 * real disk allows. The kernel has not begun the call by then, so these functions make it again.
 *
 * It comes last in LD_PRELOAD, and needs only what every C library has.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

static int retry(long number, long a, long b, long c, long d, long e) {
  for (int before = errno;; errno = before) {
    int result = syscall(number, a, b, c, d, e);
    if (result >= 0 || errno != EINTR) return result;
  }
}

int fsync(int file) { return retry(SYS_fsync, file, 0, 0, 0, 0); }
int fdatasync(int file) { return retry(SYS_fdatasync, file, 0, 0, 0, 0); }
int syncfs(int file) { return retry(SYS_syncfs, file, 0, 0, 0, 0); }
int msync(void *start, size_t size, int flags) { return retry(SYS_msync, (long)start, size, flags, 0, 0); }

int renameat2(int from_folder, const char *from, int to_folder, const char *to, unsigned flags) {
  return retry(flags ? SYS_renameat2 : SYS_renameat, from_folder, (long)from, to_folder, (long)to, flags);
}
int renameat(int from_folder, const char *from, int to_folder, const char *to) {
  return renameat2(from_folder, from, to_folder, to, 0);
}
int rename(const char *from, const char *to) { return renameat(AT_FDCWD, from, AT_FDCWD, to); }

int unlinkat(int folder, const char *path, int flags) { return retry(SYS_unlinkat, folder, (long)path, flags, 0, 0); }
int unlink(const char *path) { return unlinkat(AT_FDCWD, path, 0); }
int rmdir(const char *path) { return unlinkat(AT_FDCWD, path, AT_REMOVEDIR); }
int remove(const char *path) { return !unlink(path) ? 0 : errno == EISDIR ? rmdir(path) : -1; }
