// Changes files on a lossy disk, loses power, and prints what is left. With an argument, it waits and then crashes.
#include <arpa/inet.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

enum { CONTROL_CALL = 1000, BYTES = 4096 };

static void order(const char *command) {
    char request[BYTES], reply[BYTES];
    syscall(CONTROL_CALL, request, sprintf(request, "disk %s", command), reply, sizeof reply);
}

static int append(const char *path) {
    int file = open(path, O_CREAT | O_WRONLY | O_APPEND, 0644);
    return write(file, "x", 1) == 1 ? file : -1;
}

static void commit(void) { append("disk/log-1"); }

static void acknowledge(void) {
    struct sockaddr_in address = {AF_INET, htons(7000), {htonl(INADDR_LOOPBACK)}};
    sendto(socket(AF_INET, SOCK_DGRAM, 0), "ok", 2, 0, (struct sockaddr *) &address, sizeof address);
}

static long size_of(const char *path) {
    struct stat status;
    return stat(path, &status) == 0 ? status.st_size : -1;
}

static void crash(volatile int *nothing) {
    sleep(2);
    *nothing = 1;
}

int main(int argc, char **argv) {
    if (argc > 1) crash(NULL);
    mkdir("disk", 0755);
    order("mount /tmp/casebook-work/disk");
    order("ext4 1");
    fsync(append("disk/log-1"));
    fsync(append("disk/draft"));
    rename("disk/draft", "disk/current");
    commit();
    acknowledge();
    append("disk/log-1");
    order("lose 1");
    printf("log %ld, current %ld\n", size_of("disk/log-1"), size_of("disk/current"));
}
