/* Gives a traced process our vDSO, after `exec` and before its first instruction. Functions return -1 and set errno. */
#include <sys/ptrace.h>
#include <sys/uio.h>
#include <sys/user.h>
#include "vdso.h"

#define SYSCALL_STOP (SIGTRAP | 0x80)

typedef struct user_regs_struct registers;

#ifdef __aarch64__
#define SYSCALL_INSTRUCTION 0xd4000001L
#define PC pc
#define SP sp
#define RESULT regs[0]
static void prepare_call(registers *r, long number, const long a[6]) {
  r->regs[8] = number;
  memcpy(r->regs, a, 6 * sizeof *a);
}
#else
#define SYSCALL_INSTRUCTION 0x050fL
#define PC rip
#define SP rsp
#define RESULT rax
static void prepare_call(registers *r, long number, const long a[6]) {
  r->rax = number, r->rdi = a[0], r->rsi = a[1], r->rdx = a[2], r->r10 = a[3], r->r8 = a[4], r->r9 = a[5];
}
#endif

static long transfer_registers(int request, pid_t pid, registers *values) {
  return ptrace(request, pid, NT_PRSTATUS, &(struct iovec){values, sizeof *values});
}

/* Lets the process run until it enters or leaves a system call. */
static int run_to_syscall(pid_t pid) {
  int status, is_stop_due = 0;
  do {
    if (ptrace(PTRACE_SYSCALL, pid, 0, 0) || waitpid(pid, &status, __WALL) < 0) return -1;
    /* This signal cannot be blocked. */
    is_stop_due |= status >> 8 == SIGSTOP;
  } while (WSTOPSIG(status) != SYSCALL_STOP);
  return is_stop_due ? kill(pid, SIGSTOP) : 0;
}

/* A system call of the process. `start` must point to an instruction that makes one. */
#define CALL(number, ...) call_in(pid, start, number, (long[6]){__VA_ARGS__})

static long call_in(pid_t pid, registers start, long number, const long arguments[6]) {
  prepare_call(&start, number, arguments);
  if (transfer_registers(PTRACE_SETREGSET, pid, &start) || run_to_syscall(pid) || run_to_syscall(pid)) return -1;
  if (transfer_registers(PTRACE_GETREGSET, pid, &start)) return -1;
  if ((long)start.RESULT >= 0) return start.RESULT;
  errno = -start.RESULT;
  return -1;
}

/* Returns the address of the vDSO. */
static long map_vdso(pid_t pid, registers start) {
  static const char path[256] = CLOCK_FOLDER "/vdso.so";
  long path_address = start.SP - sizeof path, word;
  for (size_t i = 0; i < sizeof path; i += sizeof word) {
    memcpy(&word, path + i, sizeof word);
    if (ptrace(PTRACE_POKEDATA, pid, path_address + i, word)) return -1;
  }
  long size = VARIABLES_OFFSET + sizeof(struct variables);
  long address = CALL(SYS_mmap, 0, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1);
  long file = address < 0 ? -1 : CALL(SYS_openat, AT_FDCWD, path_address, O_RDONLY | O_CLOEXEC);
  if (file < 0) return -1;
  address = CALL(SYS_mmap, address, VARIABLES_OFFSET, PROT_READ | PROT_EXEC, MAP_PRIVATE | MAP_FIXED, file);
  return CALL(SYS_close, file) < 0 ? -1 : address;
}

/* The address of a value that the kernel passes to a program, after its arguments and its environment. */
static long find_auxiliary(pid_t pid, long stack, long type) {
  long at = stack + 8 * (ptrace(PTRACE_PEEKDATA, pid, stack, 0) + 2), word;
  errno = 0;
  while (ptrace(PTRACE_PEEKDATA, pid, at, 0) && !errno) at += 8;
  for (at += 8; (word = ptrace(PTRACE_PEEKDATA, pid, at, 0)) != AT_NULL && !errno; at += 16) {
    if (word == type) return at + 8;
  }
  errno = errno ?: ENOTSUP;
  return -1;
}

static int replace_vdso(pid_t pid, registers start) {
  long vdso_at = find_auxiliary(pid, start.SP, AT_SYSINFO_EHDR);
  if (vdso_at < 0) return -1;
  long entry = ptrace(PTRACE_PEEKDATA, pid, find_auxiliary(pid, start.SP, AT_ENTRY), 0);
  long code = ptrace(PTRACE_PEEKTEXT, pid, start.PC, 0);
  if (ptrace(PTRACE_POKETEXT, pid, start.PC, SYSCALL_INSTRUCTION)) return -1;
  long vdso = map_vdso(pid, start);
  if (ptrace(PTRACE_POKETEXT, pid, start.PC, code) || vdso < 0) return -1;
  if (ptrace(PTRACE_POKEDATA, pid, vdso + VARIABLES_OFFSET + offsetof(struct variables, entry), entry)) return -1;
  return ptrace(PTRACE_POKEDATA, pid, vdso_at, vdso);
}

/* If this fails, the program runs with the true time. */
static int install_vdso(pid_t pid) {
  registers start;
  uint64_t blocked, all = -1;
  if (ptrace(PTRACE_GETSIGMASK, pid, sizeof all, &blocked) || ptrace(PTRACE_SETSIGMASK, pid, sizeof all, &all)) return -1;
  /* The process is still inside `exec`. */
  if (run_to_syscall(pid) || transfer_registers(PTRACE_GETREGSET, pid, &start)) return -1;
  int result = replace_vdso(pid, start);
  transfer_registers(PTRACE_SETREGSET, pid, &start);
  ptrace(PTRACE_SETSIGMASK, pid, sizeof blocked, &blocked);
  return result;
}
