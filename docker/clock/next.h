/*
 * Finds the functions of the C library that clock.c replaces. dlsym cannot do it: before version 2.34 of glibc a
 * program may run without it, and before version 2.36 it returns the oldest version of a function, which damages
 * the pthread_cond_t of today's programs. So we search the tables from which the loader links programs.
 */
#include <errno.h>
#include <link.h>
#include <stdint.h>
#include <string.h>

/* The function that a program would call without clock.so. */
#define NEXT(function)                                                            \
  ({                                                                              \
    static __typeof__(function) *next;                                            \
    if (!next) next = (__typeof__(function) *)next_function(#function);           \
    next;                                                                         \
  })

struct search {
  const char *name;
  int is_after_us;
  void *function;
};

/* Some loaders replace the offsets in this table by addresses, and others do not. */
static const void *table(const struct dl_phdr_info *object, const ElfW(Dyn) *entry, ElfW(Sxword) tag) {
  while (entry->d_tag != tag) {
    if (entry++->d_tag == DT_NULL) return 0;
  }
  ElfW(Addr) address = entry->d_un.d_ptr;
  return (const void *)(address < object->dlpi_addr ? object->dlpi_addr + address : address);
}

/* The function with this name that a newly linked program would get. */
static void *find_function(const struct dl_phdr_info *object, const ElfW(Dyn) *dynamic, const char *name) {
  const uint32_t *hashes = table(object, dynamic, DT_GNU_HASH);
  const ElfW(Sym) *symbols = table(object, dynamic, DT_SYMTAB);
  const char *names = table(object, dynamic, DT_STRTAB);
  const ElfW(Half) *versions = table(object, dynamic, DT_VERSYM);
  if (!hashes || !symbols || !names) return 0;
  uint32_t hash = 5381;
  for (const char *letter = name; *letter; letter++) hash = hash * 33 + (unsigned char)*letter;
  uint32_t bucket_count = hashes[0], first = hashes[1], filter_words = hashes[2];
  const uint32_t *buckets = hashes + 4 + filter_words * (sizeof(ElfW(Addr)) / sizeof(uint32_t));
  const uint32_t *chains = buckets + bucket_count;
  uint32_t i = bucket_count ? buckets[hash % bucket_count] : 0;
  if (i < first) return 0;
  do {
    int is_old = versions && versions[i] & 0x8000;
    if (!is_old && strcmp(names + symbols[i].st_name, name) == 0) {
      return (void *)(object->dlpi_addr + symbols[i].st_value);
    }
  } while (!(chains[i++ - first] & 1));
  return 0;
}

static int search_object(struct dl_phdr_info *object, size_t size, void *data) {
  struct search *search = data;
  for (int i = 0; i < object->dlpi_phnum; i++) {
    if (object->dlpi_phdr[i].p_type != PT_DYNAMIC) continue;
    const ElfW(Dyn) *dynamic = (const void *)(object->dlpi_addr + object->dlpi_phdr[i].p_vaddr);
    if (search->is_after_us) search->function = find_function(object, dynamic, search->name);
    if (dynamic == _DYNAMIC) search->is_after_us = 1;
  }
  return search->function != 0;
}

/* For functions that are younger than this C library, but that a program tries. */
static int missing_function(void) {
  errno = ENOSYS;
  return -1;
}

static void *next_function(const char *name) {
  struct search search = {name, 0, 0};
  dl_iterate_phdr(search_object, &search);
  return search.function ? search.function : missing_function;
}
