/* What the launcher and vdso.c agree on. */

/* The vDSO's variables come so far after its start. No page size is larger. */
#define VARIABLES_OFFSET 65536

struct variables {
  /* The address of the program's first instruction. The launcher sets it. */
  long entry;
  struct shared *shared;
  /* Whether this process listens on a port, and the true time at which to check that again. */
  int64_t is_server, next_check;
};
