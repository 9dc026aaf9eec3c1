// Runs only in a simulation. Starts itself as two nodes. Node a stores a file and sends b a byte, in a loop.
// For each argument "EVENT PLACE COUNT" it starts a anew, and prints the trigger's reply and how far both nodes got.
// The place "again" stands for that of the last event.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#pragma GCC optimize("omit-frame-pointer")

enum { CONTROL_CALL = 1000, PORT = 80, TICK_US = 1000, LOOK_US = 10000, TEXT_BYTES = 200 };

static struct sockaddr_in address = {.sin_family = AF_INET};
static volatile struct progress { int calls, arrivals, ticks; } *progress;

static const char *ask(const char *request) {
    static char reply[TEXT_BYTES];
    reply[syscall(CONTROL_CALL, request, strlen(request), reply, sizeof reply)] = 0;
    return reply + 1;
}

static void *tick(void *unused) {
    for (;; progress->ticks++) usleep(TICK_US);
}

static void store(void) {
    int file = creat("/tmp/new", 0600);
    progress->calls += write(file, "x", 1);
    progress->calls += fsync(file) == 0;
    progress->calls += rename("/tmp/new", "/tmp/state") == 0;
    close(file);
}

static void replicate(int connection) {
    char byte = 0;
    progress->calls += write(connection, &byte, 1);
    progress->calls += read(connection, &byte, 1);
}

static void lead(void) {
    pthread_create(&(pthread_t){0}, NULL, tick, NULL);
    freopen("/dev/null", "w", stderr);
    int connection = socket(AF_INET, SOCK_STREAM, 0);
    connect(connection, (struct sockaddr *) &address, sizeof address);
    for (;; usleep(TICK_US)) {
        store();
        replicate(connection);
        dprintf(STDERR_FILENO, "%d became leader\n", getpid());
    }
}

static void follow(void) {
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    bind(listener, (struct sockaddr *) &address, sizeof address);
    listen(listener, 1);
    for (;;) {
        int connection = accept(listener, NULL, NULL);
        for (char byte; read(connection, &byte, 1) == 1; progress->arrivals++) send(connection, &byte, 1, MSG_NOSIGNAL);
    }
}

static pid_t start(const char *program, const char *node) {
    pid_t pid = fork();
    if (pid > 0) return pid;
    setenv("CASEBOOK_SIMULATED_NODE", node, 1);
    _exit(execl(program, program, NULL));
}

static void trigger(const char *program, const char *wanted) {
    static char last_place[TEXT_BYTES];
    char event[TEXT_BYTES], place[TEXT_BYTES], *request;
    int count;
    sscanf(wanted, "%s %s %d", event, place, &count);
    asprintf(&request, "events arm %s %s %d 1000000000 a", event, strcmp(place, "again") ? place : last_place, count);
    usleep(LOOK_US);
    *progress = (struct progress){0};
    unlink("/tmp/state");
    ask(request);
    pid_t node = start(program, "a");
    ask("events await");
    int ticks = progress->ticks;
    usleep(LOOK_US);
    struct progress held = *progress;
    const char *reply = ask("events disarm");
    sscanf(reply, "%*s %s", last_place);
    printf("%s: calls=%d renamed=%d arrivals=%d ticks=%d\n",
           reply, held.calls, access("/tmp/state", F_OK) == 0, held.arrivals, held.ticks - ticks);
    ask("events release");
    usleep(LOOK_US);
    if (progress->ticks == held.ticks) puts("it is still held");
    while (progress->arrivals == held.arrivals) usleep(TICK_US);
    kill(node, SIGKILL);
    waitpid(node, NULL, 0);
}

int main(int count, char **arguments) {
    int shared = open("/tmp/progress", O_RDWR | O_CREAT, 0600);
    ftruncate(shared, sizeof *progress);
    progress = mmap(NULL, sizeof *progress, PROT_READ | PROT_WRITE, MAP_SHARED, shared, 0);
    address.sin_port = htons(PORT);
    const char *node = getenv("CASEBOOK_SIMULATED_NODE");
    if (node && *node == 'a') lead();
    if (node && *node == 'b') follow();
    start(arguments[0], "b");
    for (int i = 1; i < count; i++) trigger(arguments[0], arguments[i]);
}
