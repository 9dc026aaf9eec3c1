// Serves "POST /VALUE" and "GET /" at the port argv[1], with its data in the folder argv[2].
// The file argv[3] names its defect, as SERVER:DEFECT. The server "log" appends each value to one file, and the
// server "files" gives each a file of its own. Both also keep a file of statistics that needs no sync.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dirent.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <unistd.h>

#define FUNCTION __attribute__((noinline)) void

enum { BYTES = 4096 };

static char defect[BYTES];
static int restarted;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static int has(const char *word) { return strstr(defect, word) != NULL; }

static void put(const char *name, int flags, const char *value, int syncs) {
    int file = open(name, O_CREAT | O_WRONLY | flags, 0644);
    dprintf(file, "%s\n", value);
    if (syncs) fsync(file);
    close(file);
}

static void sync_folder(void) {
    int folder = open(".", O_RDONLY);
    fsync(folder);
    close(folder);
}

FUNCTION append_value(const char *value) { put("v.log", O_APPEND, value, !has(":no-log-sync")); }

FUNCTION publish_value(const char *value) {
    static int count;
    char name[BYTES];
    do sprintf(name, "v-%d", ++count);
    while (access(name, F_OK) == 0);
    put("draft", O_TRUNC, value, !has(":no-draft-sync"));
    rename("draft", name);
    if (!has(":no-folder-sync")) sync_folder();
}

FUNCTION update_index(volatile int *index) {
    if (has(":crash")) ++*index;
    if (has(":deadlock")) pthread_mutex_lock(&lock); // it is never unlocked
}

FUNCTION list_values(int client) {
    DIR *folder = opendir(".");
    for (struct dirent *entry; (entry = readdir(folder));) {
        int file = entry->d_name[0] == 'v' ? open(entry->d_name, O_RDONLY) : -1;
        while (sendfile(client, file, NULL, BYTES) > 0) {}
        close(file);
    }
    closedir(folder);
}

FUNCTION serve(int client) {
    char request[BYTES] = "", value[BYTES];
    size_t length = 0;
    for (ssize_t count; !strstr(request, "\r\n\r\n"); length += count)
        if ((count = read(client, request + length, sizeof request - 1 - length)) <= 0) return;
    int writes = sscanf(request, "POST /%s", value) == 1;
    if (writes && restarted) update_index(NULL);
    if (writes) (has("log:") ? append_value : publish_value)(value);
    put("statistics", O_APPEND, "request", 0);
    dprintf(client, "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n");
    if (!writes) list_values(client);
}

int main(int argc, char **argv) {
    if (read(open(argv[3], O_RDONLY), defect, sizeof defect - 1) < 0 || chdir(argv[2]) != 0) return 1;
    signal(SIGPIPE, SIG_IGN);
    restarted = access("v.log", F_OK) == 0;
    put("v.log", O_APPEND, "", 1);
    sync_folder();
    struct sockaddr_in address = {AF_INET, htons(atoi(argv[1])), {htonl(INADDR_LOOPBACK)}};
    int listener = socket(AF_INET, SOCK_STREAM, 0), yes = 1;
    setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    if (bind(listener, (struct sockaddr *) &address, sizeof address) != 0 || listen(listener, 64) != 0) return 1;
    for (int client; (client = accept(listener, NULL, NULL)) >= 0; close(client)) serve(client);
    return 1;
}
