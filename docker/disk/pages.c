/*
 * pages IMAGE FOLDER COMMAND NUMBER    decides which unsynced pages reach the disk that is mounted at FOLDER
 *
 *   age SINCE      writes the files whose turn has come after SINCE, and prints the time, both in seconds since 1970
 *   commit 0       commits the journal, with all names and sizes
 *   tear SEED      writes a part of each file and commits. Prints KEPT UNSYNCED PATH for each, with tabs between them
 *   drop INODE     does what a failed sync does: the pages stay in the cache and count as written, but the disk lacks them
 *   restore INODE  undoes that. Nobody may write to the file meanwhile
 *   shutdown MINOR stops the file system without writing anything more, if it is on the loop device with this minor number
 *
 * With the variable SPEED, the turns of `age` come so many times as often.
 */
#include <fts.h>
#include <linux/major.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <time.h>
#include "unsynced.h"

/* The default of vm.dirty_expire_centisecs. */
#define EXPIRE_S 30
/* EXT4_IOC_SHUTDOWN and EXT4_GOING_FLAGS_NOLOGFLUSH. Older headers lack them. */
#define SHUTDOWN _IOR('X', 125, __u32)
#define WITHOUT_FLUSH 2

static long number, now, turn_s = EXPIRE_S;

/* A file's turns count from its creation, so a new one stays unwritten for as long as on a default Linux. */
static int is_due(const struct statx *facts) {
  long born = facts->stx_btime.tv_sec;
  return (now - born) / turn_s != (number - born) / turn_s;
}

/* `age` has long written the others. */
static int is_recent(const struct statx *facts) { return now - facts->stx_ctime.tv_sec < 2 * EXPIRE_S; }

static int is_named(const struct statx *facts) { return facts->stx_ino == number; }

static void age(int file, off_t size, char *path) { write_back(file, 0, 0); }

static void tear(int file, off_t size, char *path) {
  long count, kept = 0;
  off_t *offsets = list_unsynced(file, size, &count);
  if (count > 0) {
    /* The disk has worked in order up to some page, or in any order. */
    long is_in_order = random() % 2, end = random() % (count + 1);
    for (long i = 0; i < count; i++) {
      if (is_in_order ? i < end : random() % 2) write_back(file, offsets[i], PAGE);
    }
    /* Linux may have written their neighbours with them. */
    struct page page;
    for (long i = 0; i < count; i++) kept += !read_page(file, offsets[i], &page);
    printf("%ld\t%ld\t%.*s\n", kept, count, (int)strcspn(path, "\t\n"), path);
  }
  free(offsets);
}

/* A page that the store writes again becomes dirty again, so its next sync saves it, as on Linux. */
static void drop(int file, off_t size, char *path) {
  long count;
  off_t *offsets = list_unsynced(file, size, &count);
  struct page *before = allocate(count, sizeof *before), after;
  for (long i = 0; i < count; i++) read_page(file, offsets[i], &before[i]);
  write_back(file, 0, 0);
  for (long i = 0; i < count; i++) {
    read_page(file, offsets[i], &after);
    /* Otherwise another thread has just written it again. */
    if (!memcmp(after.cached, before[i].cached, PAGE)) store_page(file, offsets[i], before[i].stored);
  }
  free(before);
  free(offsets);
}

static void restore(int file, off_t size, char *path) {
  write_back(file, 0, 0);
  long count;
  off_t *offsets = list_unsynced(file, size, &count);
  struct page page;
  for (long i = 0; i < count; i++) {
    if (read_page(file, offsets[i], &page)) store_page(file, offsets[i], page.cached);
  }
  free(offsets);
}

/* The file has no name, so the store never sees it. */
static void commit(void) { check(fsync(check(open(".", O_TMPFILE | O_WRONLY, 0), "open")), "fsync"); }

/*
 * The call stops whichever file system holds the folder. If our mount were missing, that could be the engine's own disk.
 * The proof and the call use one descriptor, so no change of mounts can come between them.
 */
static void shut_down(const char *path) {
  int folder = check(open(".", O_RDONLY | O_DIRECTORY), path);
  struct stat facts;
  check(fstat(folder, &facts), "fstat");
  if (facts.st_dev != makedev(LOOP_MAJOR, number))
    errx(1, "%s is on device %u:%u instead of our loop device %d:%ld, so it was not shut down", path, major(facts.st_dev),
         minor(facts.st_dev), LOOP_MAJOR, number);
  check(ioctl(folder, SHUTDOWN, &(__u32){WITHOUT_FLUSH}), "shutdown");
}

static int compare_names(const FTSENT **a, const FTSENT **b) { return strcmp((*a)->fts_name, (*b)->fts_name); }

/* In the order of their names, so that a seed makes the same choices. The store may replace a file at any moment. */
static void visit_files(int is_wanted(const struct statx *), void act(int file, off_t size, char *path)) {
  FTS *tree = fts_open((char *[]){".", 0}, FTS_PHYSICAL | FTS_NOCHDIR, compare_names);
  if (!tree) err(1, "fts_open");
  for (FTSENT *entry; (entry = fts_read(tree));) {
    if (entry->fts_info != FTS_F) continue;
    int file = open(entry->fts_path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
    if (file < 0) continue;
    struct statx facts;
    check(statx(file, "", AT_EMPTY_PATH, STATX_BASIC_STATS | STATX_BTIME, &facts), "statx");
    if (S_ISREG(facts.stx_mode) && facts.stx_size > 0 && is_wanted(&facts)) act(file, facts.stx_size, entry->fts_path + 2);
    close(file);
  }
  fts_close(tree);
}

int main(int count, char **words) {
  if (count != 5) errx(64, "usage: pages IMAGE FOLDER COMMAND NUMBER");
  image = check(open(words[1], O_RDWR), words[1]);
  check(chdir(words[2]), words[2]);
  const char *command = words[3];
  number = atol(words[4]);
  now = time(0);
  if (getenv("SPEED")) turn_s = EXPIRE_S / atol(getenv("SPEED")) ?: 1;
  if (!strcmp(command, "age")) {
    visit_files(is_due, age);
    printf("%ld\n", now);
  } else if (!strcmp(command, "tear")) {
    srandom(number);
    visit_files(is_recent, tear);
    commit();
  } else if (!strcmp(command, "commit")) commit();
  else if (!strcmp(command, "drop")) visit_files(is_named, drop);
  else if (!strcmp(command, "restore")) visit_files(is_named, restore);
  else if (!strcmp(command, "shutdown")) shut_down(words[2]);
  else errx(64, "there is no command %s", command);
}
