/* Kills beanstalkd between two writes of one job. It is linked with the server's objects; see README.md. */
#include <arpa/inet.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

int __real_main(int argc, char **argv);
ssize_t __real_write(int fd, const void *data, size_t size);

ssize_t __wrap_write(int fd, const void *data, size_t size) {
    if (size == 7 && memcmp(data, "hello\r\n", size) == 0) raise(SIGKILL);
    return __real_write(fd, data, size);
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
    start();
    if (*ask("put 0 0 60 5\r\nhello")) exit(2);
    stop();

    start();
    char *answer = ask("reserve-with-timeout 0");
    unsigned char body[7];
    int has_job = strncmp(answer, "RESERVED", 8) == 0 && fread(body, sizeof body, 1, client) == 1;
    printf("after the restart: %s", answer);
    for (size_t i = 0; has_job && i < sizeof body; i++) printf("%02x%c", body[i], i + 1 < sizeof body ? ' ' : '\n');
    stop();
    remove_folder();
    return has_job && memcmp(body, "hello\r\n", sizeof body) != 0;
}
