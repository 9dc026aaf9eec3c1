/* Counts the fsyncs of beanstalkd -f 0 around a step of its clock. It is linked with the server's objects. */
#include <arpa/inet.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

int __real_main(int argc, char **argv);
int __real_fsync(int fd);
int __real_gettimeofday(struct timeval *time, void *zone);

static struct {
    volatile int fsyncs, seconds_behind;
} *shared;

int __wrap_fsync(int fd) {
    shared->fsyncs++;
    return __real_fsync(fd);
}

int __wrap_gettimeofday(struct timeval *time, void *zone) {
    int result = __real_gettimeofday(time, zone);
    time->tv_sec -= shared->seconds_behind;
    return result;
}

static char folder[] = "/tmp/beanstalkd-XXXXXX";
static pid_t server;
static FILE *client;

static void start(void) {
    char *argv[] = {"beanstalkd", "-l", "127.0.0.1", "-p", "11399", "-b", folder, "-f", "0", NULL};
    struct sockaddr_in address = {AF_INET, htons(11399), {htonl(INADDR_LOOPBACK)}};
    if ((server = fork()) == 0) exit(__real_main(sizeof argv / sizeof *argv - 1, argv));
    usleep(500000);
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    if (waitpid(server, NULL, WNOHANG) != 0 || connect(fd, (struct sockaddr *)&address, sizeof address) != 0) exit(2);
    client = fdopen(fd, "r");
}

static void stop(void) {
    kill(server, SIGKILL);
    waitpid(server, NULL, 0);
    fclose(client);
}

/* Returns the first line of the answer, which is empty if the server has died. */
static char *ask(const char *command) {
    static char line[200];
    dprintf(fileno(client), "%s\r\n", command);
    return fgets(line, sizeof line, client) ? line : "";
}

static void remove_folder(void) {
    if (fork() == 0) execlp("rm", "rm", "-r", folder, NULL);
    wait(NULL);
}

int __wrap_main(void) {
    setbuf(stdout, NULL);
    if (!mkdtemp(folder)) return 2;
    shared = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    start();
    for (int behind = 0; behind <= 60; behind += 60) {
        shared->seconds_behind = behind;
        shared->fsyncs = 0;
        for (int i = 0; i < 10; i++)
            if (strncmp(ask("put 0 0 60 5\r\nhello"), "INSERTED", 8) != 0) exit(2);
        printf("clock set back by %d s: 10 jobs inserted, %d fsyncs\n", behind, shared->fsyncs);
    }
    stop();
    remove_folder();
    return shared->fsyncs < 10;
}
