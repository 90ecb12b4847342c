/* Finds programs, and the way in which they get the time. Safe between `vfork` and `exec`. */
#include <elf.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#ifdef __aarch64__
#define MACHINE EM_AARCH64
#else
#define MACHINE EM_X86_64
#endif

/* The kernel's limit for scripts whose interpreter is a script. */
#define MAX_INTERPRETERS 4

enum kind {
  /* Loads clock.so, or is beyond our reach. */
  OTHER_PROGRAM,
  GO_PROGRAM,
  /* Keeps the true time, but may start a Go program without clock.so noticing. */
  STATIC_PROGRAM,
};

/* clock.c cannot include <stdlib.h>. */
char *getenv(const char *name);

static long read_at(long file, void *into, long size, long offset) {
  long count = KERNEL(SYS_pread64, file, (long)into, size, offset);
  return count < 0 ? 0 : count;
}

static enum kind classify_binary(long file) {
  Elf64_Ehdr header = {};
  read_at(file, &header, sizeof header, 0);
  int is_ours = !memcmp(header.e_ident, ELFMAG, SELFMAG) && header.e_ident[EI_CLASS] == ELFCLASS64;
  if (!is_ours || header.e_machine != MACHINE) return OTHER_PROGRAM;
  Elf64_Shdr table = {};
  char names[4096];
  if (header.e_shoff) read_at(file, &table, sizeof table, header.e_shoff + header.e_shstrndx * sizeof table);
  long size = read_at(file, names, table.sh_size < sizeof names ? table.sh_size : sizeof names, table.sh_offset);
  if (memmem(names, size, ".go.buildinfo", sizeof ".go.buildinfo")) return GO_PROGRAM;
  for (int i = 0; i < header.e_phnum; i++) {
    Elf64_Phdr segment = {};
    read_at(file, &segment, sizeof segment, header.e_phoff + i * sizeof segment);
    if (segment.p_type == PT_INTERP) return OTHER_PROGRAM;
  }
  return STATIC_PROGRAM;
}

/* A script counts as its interpreter. */
static enum kind classify(const char *path, int depth) {
  long file = KERNEL(SYS_openat, AT_FDCWD, (long)path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (file < 0) return OTHER_PROGRAM;
  char line[256];
  line[read_at(file, line, sizeof line - 1, 0)] = 0;
  enum kind kind = classify_binary(file);
  KERNEL(SYS_close, file);
  if (line[0] != '#' || line[1] != '!' || depth == MAX_INTERPRETERS) return kind;
  char *interpreter = line + 2 + strspn(line + 2, " \t");
  interpreter[strcspn(interpreter, " \t\n")] = 0;
  return classify(interpreter, depth + 1);
}

static int is_executable(const char *path) {
  return KERNEL(SYS_faccessat, AT_FDCWD, (long)path, X_OK) == 0;
}

static int needs_tracer(const char *path) {
  return is_executable(path) && classify(path, 0) != OTHER_PROGRAM;
}

/* The file that `execvp` would start, or "". */
static const char *find_program(const char *name, char path[PATH_MAX]) {
  if (strchr(name, '/')) return name;
  for (const char *folder = getenv("PATH") ?: "/bin:/usr/bin";; folder++) {
    size_t length = strcspn(folder, ":");
    if (length + strlen(name) + 2 <= PATH_MAX) {
      memcpy(path, folder, length);
      path[length] = '/';
      /* An empty entry means the current folder. */
      strcpy(path + length + (length > 0), name);
      if (is_executable(path)) return path;
    }
    folder += length;
    if (!*folder) return "";
  }
}
