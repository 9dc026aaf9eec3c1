// Writes records to the file f, and prints how many of them are durable. The argument says how it syncs them.
#include <fcntl.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum { RECORDS = 20 };
static const char *mode;
static atomic_int written, syncing;
static int file;

static int is(const char *name) { return !strcmp(mode, name); }

static void append(void) {
    if (write(file, "record\n", 7) != 7) _exit(1);
    written++;
}

static void *work_during_syncs(void *unused) {
    for (int seen = 0; seen < RECORDS; seen = syncing) {
        while (syncing == seen) usleep(20);
        usleep(200);
        if (is("acknowledges-before-the-return")) dprintf(1, "%d\n", syncing);
        else append();
    }
    return unused;
}

int main(int count, char **words) {
    mode = words[count - 1];
    file = open("f", O_WRONLY | O_APPEND);
    if (!strncmp(mode, "msync", 5)) {
        int mapped = open("f", is("msync-of-read-only-file") ? O_RDONLY : O_RDWR);
        void *view = mmap(NULL, 4096, PROT_READ, MAP_SHARED, mapped, 0);
        append();
        return msync(view, 4096, MS_SYNC) || dprintf(1, "1\n") < 0;
    }
    pthread_t other;
    pthread_create(&other, NULL, work_during_syncs, NULL);
    while (syncing < RECORDS) {
        append();
        int before = written;
        syncing++;
        if (fdatasync(file)) return 1;
        dprintf(1, "%d\n", is("acknowledges-later-writes") ? written : before);
        usleep(2000);
    }
}
