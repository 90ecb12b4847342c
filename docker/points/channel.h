/*
 * The socket between a node's listener and the relay in its holder. Each message is a line, with tabs between its fields.
 *
 * Orders are always whole, and replace the last ones:
 *   DELAY_MS IS_STALLED FAILURE TRAP SKIPS HOLDS_DISK IS_EXCEPT IS_RESTING IS_OFF DROPPED IS_AFTER, with spaces between them, and then the trap's points.
 *   FAILURE and TRAP are numbers that name one failure and one trap; 0 is none.
 *   DROPPED is the last failure whose pages the disk has dropped. Until then, the sync that fails waits, and so do all other calls.
 *   With IS_AFTER, the call that a trap catches is made, and its thread stops when it returns.
 *   A listener that rests answers all calls that it has, and takes no others. With IS_OFF, the node's next start has no listener.
 *
 * Reports:
 *   ready                the listener runs; the message carries its descriptor
 *   obstacle ERRNO TEXT  the kernel refused, and the node runs without a listener
 *   seen COUNT POINT     so many more calls
 *   affected COUNT       so many more calls were delayed or failed
 *   held TRAP POINT
 *   failed FAILURE FILE  a sync is about to fail. FILE is MAJOR:MINOR:INODE, or empty if no pages may be dropped
 *   answerable 0|1       whether only the process that got the error has made calls since, so that a loss is its own fault
 *   resting
 * The relay adds:
 *   done                 the orders are in force, and all earlier reports were printed
 *   lost                 the listener has ended before its node
 */
#include <stdint.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <time.h>

#define MAX_MESSAGE 65536
/* The relay creates it, because the node's user may not. See patterns.h. */
#define TEMPLATES_FILE FOLDER "/templates"

static const struct sockaddr_un ADDRESS = {AF_UNIX, FOLDER "/points"};

/* Room for one descriptor beside a message. */
union attachment {
  struct cmsghdr header;
  char bytes[CMSG_SPACE(sizeof(int))];
};

static int64_t now_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000LL + now.tv_nsec / 1000000;
}
