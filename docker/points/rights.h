/*
 * The listener reads the names of files from other processes. Under Yama, or after a process has changed its user, that
 * takes the capability SYS_PTRACE. So the node's container has it, the listener uses it, and the program gives it up.
 */
#include <linux/capability.h>

/* A copy of this program. Its file grants the capability, which Docker gives only to root. */
#define CAPABLE_COPY FOLDER "/listen-capable"

/*
 * Goes on in that copy, unless we are root. There, the C library would remove variables such as TMPDIR, so all of them
 * travel with one more character before their names.
 */
static void gain_ptrace(char **words) {
  if (!strcmp(*words, CAPABLE_COPY)) {
    for (char **variable = environ; *variable; variable++) ++*variable;
    return;
  }
  if (geteuid() == 0) return;
  size_t count = 0;
  while (environ[count]) count++;
  char *wrapped[count + 1];
  for (wrapped[count] = 0; count--;) {
    if (asprintf(&wrapped[count], "_%s", environ[count]) < 0) return;
  }
  *words = CAPABLE_COPY;
  execve(*words, words, wrapped);
}

/* Puts the capability into effect if we have it, or gives it up for good. */
static void set_ptrace(int is_wanted) {
  struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3};
  struct __user_cap_data_struct sets[2];
  uint32_t bit = CAP_TO_MASK(CAP_SYS_PTRACE);
  if (syscall(SYS_capget, &header, sets)) return;
  if (is_wanted) sets->effective |= sets->permitted & bit;
  else {
    prctl(PR_CAPBSET_DROP, CAP_SYS_PTRACE);
    sets->effective &= ~bit, sets->permitted &= ~bit, sets->inheritable &= ~bit;
  }
  syscall(SYS_capset, &header, sets);
}
