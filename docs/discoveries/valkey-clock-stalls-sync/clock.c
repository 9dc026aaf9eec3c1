/* Sets the clock of a process back by an hour once the file "behind" exists. */
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

int gettimeofday(struct timeval *time, void *zone) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    time->tv_sec = now.tv_sec - (access("behind", F_OK) == 0 ? 3600 : 0);
    time->tv_usec = now.tv_nsec / 1000;
    return 0;
}
