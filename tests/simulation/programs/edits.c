// Once a second, asks whether to take a step, draws a number, and sends itself a datagram.
// Then asks several times whether the run goes on.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

enum { CONTROL_CALL = 1000, STEPS = 4, PORT = 7000 };

static const char *ask(const char *request) {
    static char reply[64];
    memset(reply, 0, sizeof reply);
    syscall(CONTROL_CALL, request, strlen(request), reply, sizeof reply - 1);
    return reply;
}

int main(void) {
    struct sockaddr_in self = {.sin_family = AF_INET, .sin_port = htons(PORT), .sin_addr = {htonl(INADDR_LOOPBACK)}};
    int udp = socket(AF_INET, SOCK_DGRAM, 0);
    if (bind(udp, (struct sockaddr *)&self, sizeof self) != 0) return 1;
    ask("steps node first 1");
    for (int step = 0; step < STEPS; step++) {
        unsigned long number;
        if (getrandom(&number, sizeof number, 0) < 0) return 1;
        printf("%s %lx\n", ask("steps next"), number);
        sendto(udp, "vote", strlen("vote"), 0, (struct sockaddr *)&self, sizeof self);
        sleep(1);
    }
    for (int question = 0; question < STEPS; question++) printf("%s", ask("steps goes-on"));
}
