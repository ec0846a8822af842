/* The twin of src/servers/stockd for real machines. It is compiled, so that pidof and /proc/PID/exe see it as they do there. */
#include <errno.h>
#include <fcntl.h>
#include <getopt.h>
#include <netinet/in.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <syslog.h>
#include <unistd.h>

#define USAGE "Usage: stockd [--port PORT] [--data FILE] [-P PIDFILE]\n"
#define SAVE_SECONDS 2
#define REQUEST_MS 1000

static const char *pid_path = "/run/stockd.pid";
static char data[65536];
static int listener = -1;

static void fail(const char *path) {
  fprintf(stderr, "stockd: %s: %s\n", path, strerror(errno));
  exit(1);
}

static void shut_down(int signal) {
  (void)signal;
  close(listener);
  sleep(SAVE_SECONDS);

  syslog(LOG_INFO, "stopped");
  unlink(pid_path);
  _exit(0);
}

/* Returns the number of lines. */
static int read_data(const char *path) {
  int file = open(path, O_RDONLY);
  if (file < 0 || read(file, data, sizeof data - 1) < 0) fail(path);
  close(file);

  int lines = 0;
  for (char *at = data; *at; at++) lines += *at == '\n';
  return lines;
}

/* The parent writes the pid file and exits, once the child has a session of its own. */
static void daemonize(void) {
  FILE *pid_file = fopen(pid_path, "w");
  int detached[2];
  if (!pid_file || pipe(detached) < 0) fail(pid_path);

  /* The daemon leaves the working directory. */
  pid_path = realpath(pid_path, NULL);

  pid_t child = fork();
  if (child > 0) {
    char none;
    fprintf(pid_file, "%d\n", child);
    close(detached[1]);
    exit(read(detached[0], &none, 1) < 0);
  }

  struct sigaction action = {.sa_handler = shut_down};
  sigaddset(&action.sa_mask, SIGTERM);
  sigaddset(&action.sa_mask, SIGINT);
  sigaction(SIGTERM, &action, NULL);
  sigaction(SIGINT, &action, NULL);
  signal(SIGHUP, SIG_IGN);
  signal(SIGPIPE, SIG_IGN);

  setsid();
  if (chdir("/") < 0) exit(1);

  int null = open("/dev/null", O_RDWR);
  for (int fd = 0; fd < 3; fd++) dup2(null, fd);
  closefrom(3);
}

static void open_port(int port) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port)};
  int yes = 1;

  listener = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  if (bind(listener, (struct sockaddr *)&address, sizeof address) < 0 || listen(listener, 128) < 0) {
    syslog(LOG_INFO, "cannot listen on port %d: %s", port, strerror(errno));
    exit(1);
  }
  syslog(LOG_INFO, "listening on port %d", port);
}

/* Reads up to the empty line that ends a request. Returns whether it came. */
static int read_request(int client, char *request, size_t size) {
  struct pollfd input = {.fd = client, .events = POLLIN};
  size_t length = 0;

  while (!strstr(request, "\n\r\n") && !strstr(request, "\n\n")) {
    ssize_t count = poll(&input, 1, REQUEST_MS) > 0 ? read(client, request + length, size - length - 1) : 0;
    if (count <= 0) return 0;
    length += count;
  }
  return 1;
}

static void serve(int client) {
  char request[4096] = "";
  char method[16];
  char path[256];
  if (!read_request(client, request, sizeof request) || sscanf(request, "%15s %255s", method, path) < 2) return;

  const char *page = !strcmp(path, "/") ? data : !strcmp(path, "/health") ? "OK\n" : NULL;
  const char *body = page ? page : "Not found\n";
  dprintf(client, "HTTP/1.1 %s\r\nContent-Type: text/plain\r\nContent-Length: %zu\r\nConnection: close\r\n\r\n%s",
          page ? "200 OK" : "404 Not Found", strlen(body), strcmp(method, "HEAD") ? body : "");
}

int main(int argc, char **argv) {
  const struct option options[] = {{"port", 1, NULL, 'p'}, {"data", 1, NULL, 'd'}, {"help", 0, NULL, 'h'}, {0}};
  const char *port = "8080";
  const char *path = "/etc/stockd/stock.csv";

  for (int option; (option = getopt_long(argc, argv, "p:d:P:h", options, NULL)) != -1;) {
    if (option == 'p') port = optarg;
    else if (option == 'd') path = optarg;
    else if (option == 'P') pid_path = optarg;
    else if (option == 'h') return fputs(USAGE, stdout) < 0;
    else return 2;
  }
  if (optind < argc) {
    fputs(USAGE, stderr);
    return 2;
  }
  if (port[strspn(port, "0123456789")] || atof(port) < 1 || atof(port) > 65535) {
    fprintf(stderr, "stockd: invalid port '%s'\n", port);
    return 2;
  }

  int lines = read_data(path);
  daemonize();

  openlog("stockd", LOG_PID, LOG_DAEMON);
  syslog(LOG_INFO, "loading %d items", lines);
  sleep(lines);
  open_port(atoi(port));

  for (;;) {
    int client = accept(listener, NULL, NULL);
    serve(client);
    close(client);
  }
}
