// Asks the simulator about a child and about a log.
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { CONTROL_CALL = 1000, SECOND = 1000000 };

static const char *ask(const char *format, int pid) {
    static char reply[256];
    char request[128];
    memset(reply, 0, sizeof reply);
    long length = sprintf(request, format, pid);
    syscall(CONTROL_CALL, request, length, reply, sizeof reply - 1);
    return reply + 1;
}

static int start_on_node(void) {
    int pid = fork();
    if (pid == 0) execle("/bin/sleep", "sleep", "100", NULL, (char *[]){"CASEBOOK_SIMULATED_NODE=n", NULL});
    sleep(1);
    return pid;
}

static void ask_about_processes(void) {
    int first = start_on_node();
    printf("stop alone: %s\n", ask("process signal %d n STOP", first));
    printf("state: %s\n", ask("process state %d", first));
    int second = start_on_node();
    printf("kill beside another: %s\n", ask("process signal %d n KILL", first));
    kill(second, SIGKILL);
    printf("kill alone: %s\n", ask("process signal %d n KILL", first));
    printf("state: %s\n", ask("process state %d", first));
}

static void ask_about_log(const char *path) {
    dup2(open(path, O_WRONLY | O_CREAT | O_APPEND, 0600), STDERR_FILENO);
    ask("log take node.log", 0);
    fputs("one\n", stderr);
    sleep(2);
    fputs("two\n", stderr);
    sleep(3);
    long offsets[2], ages[2];
    sscanf(ask("log take node.log", 0), "%ld %ld %ld %ld", &offsets[0], &ages[0], &offsets[1], &ages[1]);
    for (int i = 0; i < 2; i++) printf("offset %ld: %ld s ago\n", offsets[i], ages[i] / SECOND);
    printf("writes its log: %d\n", strstr(ask("process written %d", getpid()), path) != NULL);
}

int main(int count, char **arguments) {
    if (count != 2) return 2;
    ask_about_processes();
    ask_about_log(arguments[1]);
    return 0;
}
