// A child writes to a lossy disk, and then "exits", is "killed" or "spins". Its parent sends a message, cuts the
// power, and prints the size of the file.
#include <arpa/inet.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { CONTROL_CALL = 1000, BYTES = 4096 };

static void order(const char *command) {
    char request[BYTES], reply[BYTES];
    syscall(CONTROL_CALL, request, sprintf(request, "disk %s", command), reply, sizeof reply);
}

int main(int argc, char **argv) {
    mkdir("disk", 0755);
    order("mount /tmp/casebook-work/disk");
    order("ext4 1");
    int file = open("disk/log", O_CREAT | O_WRONLY, 0644);
    fsync(file);
    pid_t child = fork();
    if (child == 0) {
        if (write(file, "x", 1) != 1) return 1;
        while (!strcmp(argv[1], "spins")) __asm__ volatile("pause" ::: "memory");
        return !strcmp(argv[1], "killed") ? raise(SIGKILL) : 0;
    }
    close(file);
    usleep(1000);
    struct sockaddr_in address = {AF_INET, htons(7000), {htonl(INADDR_LOOPBACK)}};
    sendto(socket(AF_INET, SOCK_DGRAM, 0), "ok", 2, 0, (struct sockaddr *) &address, sizeof address);
    kill(child, SIGKILL);
    order("lose 1");
    struct stat status;
    printf("%ld\n", stat("disk/log", &status) == 0 ? status.st_size : -1);
}
