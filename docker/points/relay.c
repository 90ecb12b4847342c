/*
 * relay    connects its input and output with the listener of a node, through all its restarts: see channel.h
 *
 * It runs in the node's holder, where no fault reaches it, and ends with its input.
 */
#include <err.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include "channel.h"

/* When a node is killed, its other processes may outlast the listener for so long. */
#define DYING_MS 10000

static char orders[MAX_MESSAGE] = "0\n";
static int channel = -1, listener = -1, has_new_orders;
/* When the listener counts as lost, unless its node has ended; 0 if it runs. */
static int64_t lost_ms;

static void drop(int *file) {
  if (*file >= 0) close(*file);
  *file = -1;
}

static void print_reports(void) {
  while (channel >= 0 && poll(&(struct pollfd){channel, POLLIN}, 1, 0) > 0) {
    char line[1024];
    union attachment attachment;
    struct msghdr message = {
        .msg_iov = &(struct iovec){line, sizeof line},
        .msg_iovlen = 1,
        .msg_control = &attachment,
        .msg_controllen = sizeof attachment,
    };
    long size = recvmsg(channel, &message, 0);
    /* The kernel reports once that orders were left unread. Reports may still follow. */
    if (size < 0) continue;
    if (message.msg_controllen) memcpy(&listener, CMSG_DATA(&attachment.header), sizeof listener);
    fwrite(line, 1, size, stdout);
    if (size > 0) continue;
    drop(&channel);
    if (listener >= 0) lost_ms = now_ms() + DYING_MS;
  }
}

/* A paused listener reads nothing, and its socket may be full. */
static void send_orders(void) {
  if (has_new_orders && send(channel, orders, strlen(orders), MSG_DONTWAIT | MSG_NOSIGNAL) > 0) has_new_orders = 0;
}

static void forget_listener(void) {
  drop(&listener);
  lost_ms = 0;
}

static int open_socket(void) {
  int server = socket(AF_UNIX, SOCK_SEQPACKET, 0);
  /* The node may run as any user. */
  umask(0);
  if (bind(server, (struct sockaddr *)&ADDRESS, sizeof ADDRESS) || listen(server, 1)) err(1, "%s", ADDRESS.sun_path);
  return server;
}

int main(void) {
  int server = open_socket();
  close(creat(TEMPLATES_FILE, 0666));
  /* Otherwise `poll` would not see the second of two lines. */
  setvbuf(stdin, 0, _IONBF, 0);
  for (;; fflush(stdout)) {
    struct pollfd files[] = {
        {STDIN_FILENO, POLLIN},
        {server, POLLIN},
        {channel, POLLIN | (has_new_orders ? POLLOUT : 0)},
        /* It hangs up when no process has the filter any more. */
        {lost_ms ? listener : -1, 0},
    };
    poll(files, 4, lost_ms ? 100 : -1);
    print_reports();
    if (files[3].revents) forget_listener();
    if (lost_ms && now_ms() > lost_ms) puts("lost"), lost_ms = 0;
    if (files[1].revents) {
      drop(&channel);
      forget_listener();
      channel = accept(server, 0, 0);
      has_new_orders = 1;
    }
    if (files[0].revents) {
      if (!fgets(orders, sizeof orders, stdin)) return 0;
      has_new_orders = 1;
    }
    send_orders();
    if (files[0].revents) puts("done");
  }
}
