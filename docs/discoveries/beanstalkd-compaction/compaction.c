/* Kills beanstalkd just after it has deleted a binlog. It is linked with the server's objects; see README.md. */
#include <arpa/inet.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

int __real_main(int argc, char **argv);
int __real_unlink(const char *path);

static int dies_after_unlink;

int __wrap_unlink(const char *path) {
    int result = __real_unlink(path);
    if (dies_after_unlink) raise(SIGKILL);
    return result;
}

static char folder[] = "/tmp/beanstalkd-XXXXXX";
static pid_t server;
static FILE *client;

static void start(void) {
    char *argv[] = {"beanstalkd", "-l", "127.0.0.1", "-p", "11399", "-b", folder, "-f", "0", "-s", "4096", "-z", "100", NULL};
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
    dies_after_unlink = 1;
    start();
    printf("the job that stays: %s", ask("put 0 0 60 4\r\nkeep"));
    for (int id = 2; *ask("put 0 0 60 4\r\ndrop"); id++) {
        char command[30];
        snprintf(command, sizeof command, "delete %d", id);
        if (!*ask(command) || id == 1000) break;
    }
    stop();

    dies_after_unlink = 0;
    start();
    char *answer = ask("peek 1");
    printf("after the restart: %s", answer);
    stop();
    remove_folder();
    return strncmp(answer, "FOUND", 5) != 0;
}
