// Waits as Go's runtime does, and prints how late the waits end.
#include "timing.h"
#include <linux/futex.h>
#include <sys/epoll.h>

#define SYSMON_SLEEP 20000
#define STOP_POLL 100000

static void *poll_network(void *unused) {
    struct epoll_event event;
    syscall(SYS_epoll_pwait, epoll_create1(0), &event, 1, -1, NULL, 0L);
    return NULL;
}

static void *block_in_a_call(void *unused) {
    pause();
    return NULL;
}

static void sleep_as_sysmon(const char *situation) {
    long start = now(CLOCK_MONOTONIC);
    syscall(SYS_nanosleep, &TIMESPEC(SYSMON_SLEEP), NULL);
    long millis = (now(CLOCK_MONOTONIC) - start) / MILLISECOND;
    printf("%s: %s\n", situation, millis <= 10 ? "short" : millis <= 110 ? "long" : "too long");
}

static void poll_for_a_stop(int times) {
    int word = 0;
    long start = now(CLOCK_MONOTONIC);
    for (int i = 0; i < times; i++) syscall(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0, &TIMESPEC(STOP_POLL));
    printf("%d polls: %ld ms\n", times, (now(CLOCK_MONOTONIC) - start) / MILLISECOND);
}

int main(void) {
    pthread_t thread;
    sleep_as_sysmon("alone");
    pthread_create(&thread, NULL, poll_network, NULL);
    sleep_as_sysmon("idle");
    pthread_create(&thread, NULL, block_in_a_call, NULL);
    sleep_as_sysmon("new call");
    sleep(1);
    sleep_as_sysmon("old call");
    poll_for_a_stop(10);
    sleep(1);
    poll_for_a_stop(2);
}
