// Observations that only a simulation makes exact. It runs as the node n1.
#include "timing.h"
#include <sched.h>
#include <semaphore.h>
#include <sys/epoll.h>

#define CONTROL_CALL 1000
#define WHOLE_GAIN (1L << 20)

static char *ask(const char *request) {
    static char reply[200];
    reply[syscall(CONTROL_CALL, request, strlen(request), reply, sizeof reply - 1)] = 0;
    return reply + 1;
}

static void set_clock(const char *node, long since, long ahead, long gain) {
    char request[100];
    sprintf(request, "clock set %s %ld %ld %ld", node, since, ahead, gain);
    ask(request);
}

static long start, deadline;

static long elapsed_seconds(void) {
    return (now(CLOCK_MONOTONIC) - start + SECOND / 2) / SECOND;
}

static void *sleep_until_deadline(void *unused) {
    clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &TIMESPEC(deadline), NULL);
    return (void *)elapsed_seconds();
}

static void *wait_on_futex(void *unused) {
    sem_t never;
    sem_init(&never, 0, 0);
    sem_timedwait(&never, &TIMESPEC(deadline));
    return (void *)elapsed_seconds();
}

static void *read_timer(void *flags) {
    long count;
    int file = timerfd_create(CLOCK_REALTIME, 0);
    timerfd_settime(file, (long)flags, TIMER(flags ? deadline : 10 * HOUR, 0), NULL);
    read(file, &count, sizeof count);
    close(file);
    return (void *)elapsed_seconds();
}

// Five threads wait for ten hours, and after 100 seconds a clock is set.
static void disturb_waits(const char *title, const char *node, long ahead, long gain) {
    pthread_t threads[5];
    start = now(CLOCK_MONOTONIC);
    deadline = now(CLOCK_REALTIME) + 10 * HOUR;
    pthread_create(&threads[0], NULL, sleep_until_deadline, NULL);
    pthread_create(&threads[1], NULL, wait_on_futex, NULL);
    pthread_create(&threads[2], NULL, read_timer, (void *)TFD_TIMER_ABSTIME);
    pthread_create(&threads[3], NULL, read_timer, NULL);
    pthread_create(&threads[4], NULL, read_timer, (void *)(TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET));
    sleep(100);
    set_clock(node, now(CLOCK_REALTIME), ahead, gain);
    long took[5];
    for (int i = 0; i < 5; i++) pthread_join(threads[i], (void **)&took[i]);
    printf("%s: absolute %ld %ld %ld, relative %ld, cancellable %ld\n", title, took[0], took[1], took[2], took[3],
           took[4]);
    set_clock(node, 0, 0, 0);
}

static void skew(void) {
    disturb_waits("other node", "n2", HOUR, 0);
    disturb_waits("ahead", "n1", HOUR, 0);
    disturb_waits("behind", "n1", -HOUR, 0);
    disturb_waits("fast", "n1", 0, WHOLE_GAIN);
    disturb_waits("slow", "n1", 0, -WHOLE_GAIN / 2);
    set_clock("n1", 0, HOUR, 0);
    now(CLOCK_MONOTONIC);
    printf("witness: %s\n", ask("clock reading n1"));
    long seen = now(CLOCK_REALTIME), pid, shown, machine;
    sscanf(ask("clock reading n1"), "%ld %ld %ld", &pid, &shown, &machine);
    printf("witness: is mine %d, ahead %ld\n", pid == getpid() && shown == seen, (shown - machine) / SECOND);
    puts(ask("clock set n1 soon"));
}

static void loop(void) {
    unsigned cpu = 9;
    printf("begins at %ld\n", time(NULL));
    start = now(CLOCK_MONOTONIC);
    while (now(CLOCK_MONOTONIC) < start + SECOND) {}
    sleep(3600);
    printf("took %ld s, of which CPU %ld s\n", elapsed_seconds(), (clock() + CLOCKS_PER_SEC / 2) / CLOCKS_PER_SEC);
    printf("counter %lld\n", __builtin_ia32_rdtscp(&cpu) / SECOND);
    printf("CPU %d %d\n", cpu, sched_getcpu());
}

static void *wait_in_epoll(void *unused) {
    int result = epoll_wait(epoll_create1(0), &(struct epoll_event){0}, 1, -1);
    printf("epoll returns %d at %ld\n", result, elapsed_seconds());
    return NULL;
}

static void pause_child(void) {
    start = now(CLOCK_MONOTONIC);
    pid_t child = fork();
    if (child == 0) {
        pthread_t thread;
        pthread_create(&thread, NULL, wait_in_epoll, NULL);
        int left = sleep(25);
        printf("sleep returns %d at %ld\n", left, elapsed_seconds());
        pause();
    }
    char request[100];
    sprintf(request, "process state %d", child);
    int signals[] = {SIGSTOP, SIGCONT, SIGKILL};
    for (int i = 0; i < 3; i++) {
        sleep(9);
        kill(child, signals[i]);
        char *state = ask(request);
        sleep(1);
        puts(!strcmp(state, "T") ? "paused" : !strcmp(state, "R") || !strcmp(state, "S") ? "running" : state);
    }
}

static void *sleep_for_an_hour(void *unused) {
    sleep(3600);
    return NULL;
}

static void count(void) {
    pthread_t thread;
    pthread_create(&thread, NULL, sleep_for_an_hour, NULL);
    for (int round = 0; round < 5; round++) {
        printf("%ld\n", now(CLOCK_REALTIME));
        sleep(10);
    }
}

int main(int argc, char **argv) {
    setlinebuf(stdout);
    if (!strcmp(argv[1], "skew")) skew();
    if (!strcmp(argv[1], "loop")) loop();
    if (!strcmp(argv[1], "pause")) pause_child();
    if (!strcmp(argv[1], "count")) count();
}
