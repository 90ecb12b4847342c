/*
 * Finds the pages of a file that differ between the page cache and the disk. It reads the disk from its image, because
 * any other way would write these pages first. A page is a block of the file system here, on every processor.
 */
#include <err.h>
#include <fcntl.h>
#include <linux/fiemap.h>
#include <linux/fs.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <unistd.h>

#define PAGE 4096

/* The file behind the loop device. */
static int image;

struct page {
  char cached[PAGE], stored[PAGE];
};

static long check(long result, const char *call) {
  if (result < 0) err(1, "%s", call);
  return result;
}

static void *allocate(size_t count, size_t size) {
  void *memory = calloc(count + 1, size);
  if (!memory) err(1, "calloc");
  return memory;
}

/* Where a page is in the image; 0 if it was never written. */
static off_t locate(int file, off_t offset) {
  union {
    struct fiemap map;
    char room[sizeof(struct fiemap) + sizeof(struct fiemap_extent)];
  } query = {{.fm_start = offset, .fm_length = PAGE, .fm_extent_count = 1}};
  check(ioctl(file, FS_IOC_FIEMAP, &query), "FIEMAP");
  const struct fiemap_extent *extent = query.map.fm_extents;
  if (!query.map.fm_mapped_extents || extent->fe_flags & ~(FIEMAP_EXTENT_LAST | FIEMAP_EXTENT_MERGED)) return 0;
  return extent->fe_physical + offset - extent->fe_logical;
}

/* Returns whether its two versions differ. */
static int read_page(int file, off_t offset, struct page *page) {
  memset(page, 0, sizeof *page);
  long size = check(pread(file, page->cached, PAGE, offset), "read");
  off_t position = locate(file, offset);
  if (position) check(pread(image, page->stored, PAGE, position), "read");
  return memcmp(page->cached, page->stored, size) != 0;
}

/* Changes a page on the disk, and Linux does not notice. */
static void store_page(int file, off_t offset, const char *bytes) {
  off_t position = locate(file, offset);
  if (position) check(pwrite(image, bytes, PAGE, position), "write");
}

/* As Linux's own write-back, it commits no journal and flushes nothing. A length of 0 is the rest of the file. */
static void write_back(int file, off_t offset, off_t length) {
  int flags = SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER;
  check(sync_file_range(file, offset, length, flags), "sync_file_range");
}

/* Returns their offsets in order. The caller frees them. */
static off_t *list_unsynced(int file, off_t size, long *count) {
  long unit = sysconf(_SC_PAGESIZE);
  off_t *offsets = allocate(size / PAGE, sizeof *offsets);
  unsigned char *is_cached = allocate(size / unit, 1);
  void *mapping = mmap(0, size, PROT_READ, MAP_SHARED, file, 0);
  check(mincore(mapping, size, is_cached), "mincore");
  munmap(mapping, size);
  struct page page;
  *count = 0;
  for (off_t offset = 0; offset < size; offset += PAGE) {
    if (is_cached[offset / unit] & 1 && read_page(file, offset, &page)) offsets[(*count)++] = offset;
  }
  free(is_cached);
  return offsets;
}
