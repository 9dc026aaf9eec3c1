// Waits as Go's runtime does, and prints how late the waits end.
#include "timing.h"
#include <linux/futex.h>
#include <sys/epoll.h>

#define SYSMON_SLEEP 20000
#define BACKED_OFF_SLEEP 10000000
#define PARKED_MILLIS 212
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

static void *block_after_parking(void *unused) {
    int word = 0;
    syscall(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0, &TIMESPEC(PARKED_MILLIS * MILLISECOND));
    return block_in_a_call(NULL);
}

static const char *length_of(long millis) {
    if (millis <= 10) return "short";
    if (millis >= PARKED_MILLIS && millis <= PARKED_MILLIS + 10) return "until the call";
    return millis >= 1000 && millis <= 1050 ? "long" : "wrong";
}

static void sleep_as_sysmon(const char *situation, long nanos) {
    long start = now(CLOCK_MONOTONIC);
    syscall(SYS_nanosleep, &TIMESPEC(nanos), NULL);
    printf("%s: %s\n", situation, length_of((now(CLOCK_MONOTONIC) - start) / MILLISECOND));
}

static void *sleep_as_another_thread(void *unused) {
    sleep_as_sysmon("another thread", BACKED_OFF_SLEEP);
    return NULL;
}

static void poll_for_a_stop(int times) {
    int word = 0;
    long start = now(CLOCK_MONOTONIC);
    for (int i = 0; i < times; i++) syscall(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0, &TIMESPEC(STOP_POLL));
    printf("%d polls: %ld ms\n", times, (now(CLOCK_MONOTONIC) - start) / MILLISECOND);
}

int main(void) {
    pthread_t thread;
    sleep_as_sysmon("alone", SYSMON_SLEEP);
    pthread_create(&thread, NULL, poll_network, NULL);
    sleep_as_sysmon("idle", SYSMON_SLEEP);
    sleep_as_sysmon("backed off", BACKED_OFF_SLEEP);
    pthread_create(&thread, NULL, block_in_a_call, NULL);
    sleep_as_sysmon("new call", SYSMON_SLEEP);
    sleep(1);
    sleep_as_sysmon("old call", SYSMON_SLEEP);
    pthread_create(&thread, NULL, block_after_parking, NULL);
    sleep_as_sysmon("later call", SYSMON_SLEEP);
    sleep(1);
    pthread_create(&thread, NULL, sleep_as_another_thread, NULL);
    int word = 0;
    syscall(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0, &TIMESPEC(2 * SECOND));
    poll_for_a_stop(10);
    sleep(1);
    poll_for_a_stop(2);
}
