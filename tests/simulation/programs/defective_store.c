// Serves "POST /VALUE" and "GET /" at the address argv[1], with its data in the folder argv[2].
// The file argv[3] names its defect, as SERVER:DEFECT. The server "log" appends each value to one file, and the
// server "files" gives each a file of its own. The server "mixed" takes turns between those two ways.
// All keep a file of statistics that needs no sync.
// With the addresses of all nodes in argv[4], a write goes to two of them, and a read to all.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dirent.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define FUNCTION __attribute__((noinline)) void

enum { BYTES = 4096, END = '.', COPIES = 2, MAX_NODES = 9, VALUE_LINE_BYTES = 22 };

static char defect[BYTES];
static int restarted, node_count;
static struct sockaddr_in nodes[MAX_NODES];
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER, storage = PTHREAD_MUTEX_INITIALIZER;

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

FUNCTION append_late_value(const char *value) { put("v.log", O_APPEND, value, !has(":no-late-sync")); }

// The log grows durably, but the value is stored in a mapping that is never synced.
FUNCTION map_value(const char *value) {
    int file = open("v.log", O_RDWR);
    off_t start = lseek(file, 0, SEEK_END), end = start + strlen(value) + 2;
    if (ftruncate(file, end) != 0 || fsync(file) != 0) abort();
    char *log = mmap(NULL, end, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    close(file);
    log[start] = log[end - 1] = '\n';
    memcpy(log + start + 1, value, strlen(value));
}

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

// A draft that was renamed before its sync can be empty. The store then skips it, crashes, or invents a value.
FUNCTION repair_empty_files(void) {
    for (int number = 1;; number++) {
        char name[BYTES];
        struct stat status;
        sprintf(name, "v-%d", number);
        if (stat(name, &status) != 0) return;
        if (status.st_size > 0) continue;
        if (number % 3 == 1) abort();
        if (number % 3 == 2) put(name, O_TRUNC, "?", 1);
    }
}

// A value is dropped if the time of day has gone back since the last one.
static int is_late(void) {
    static time_t latest;
    time_t before = latest;
    latest = time(NULL);
    return latest < before;
}

static int is_unlucky(void) {
    unsigned number;
    return getrandom(&number, sizeof number, 0) > 0 && number % 150 == 0;
}

FUNCTION store_value(const char *value) {
    static int count;
    if (restarted) update_index(NULL);
    if (has(":first-after-restart") && restarted && count++ == 0) return;
    if (has(":clock") && is_late()) return;
    if (has(":late-values") && restarted) return append_late_value(value);
    if (has(":mapped")) return map_value(value);
    static int turn;
    (has("log:") || (has("mixed:") && turn++ % 2) ? append_value : publish_value)(value);
}

// Passes the request on to a node, and its answer to the file. Returns whether the answer was whole.
static int ask(struct sockaddr_in *node, const char *method, const char *value, FILE *answer) {
    int peer = socket(AF_INET, SOCK_STREAM, 0), last = 0;
    struct timeval limit = {1};
    setsockopt(peer, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
    setsockopt(peer, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
    if (connect(peer, (struct sockaddr *) node, sizeof *node) == 0) {
        dprintf(peer, "%s /%s HTTP/1.1\r\n\r\n", method, value);
        char part[BYTES];
        for (ssize_t count; (count = read(peer, part, sizeof part)) > 0;)
            fwrite(part, 1, count - ((last = part[count - 1]) == END), answer);
    }
    close(peer);
    return last == END;
}

FUNCTION coordinate(int client, const char *value) {
    char *text;
    size_t length;
    FILE *answer = open_memstream(&text, &length);
    int wanted = *value ? COPIES : node_count, answers = 0;
    for (int i = 0; i < node_count && answers < wanted; i++)
        answers += ask(nodes + i, *value ? "STORE" : "LIST", value, answer);
    fclose(answer);
    dprintf(client, "HTTP/1.1 %s\r\nContent-Length: %zu\r\nConnection: close\r\n\r\n%s",
            answers == wanted ? "200 OK" : "503 Unavailable", length, text);
    free(text);
}

// A torn write leaves a line that is no whole value.
static void list_log(int client) {
    FILE *log = fopen("v.log", "r");
    char line[BYTES];
    while (fgets(line, sizeof line, log))
        if (strlen(line) == VALUE_LINE_BYTES) dprintf(client, "%s", line);
    fclose(log);
}

FUNCTION list_values(int client) {
    list_log(client);
    DIR *folder = opendir(".");
    for (struct dirent *entry; (entry = readdir(folder));) {
        int file = strncmp(entry->d_name, "v-", 2) == 0 ? open(entry->d_name, O_RDONLY) : -1;
        while (sendfile(client, file, NULL, BYTES) > 0) {}
        close(file);
    }
    closedir(folder);
}

FUNCTION serve(int client) {
    char request[BYTES] = "", method[16] = "", value[BYTES] = "";
    size_t length = 0;
    for (ssize_t count; !strstr(request, "\r\n\r\n"); length += count)
        if ((count = read(client, request + length, sizeof request - 1 - length)) <= 0) return;
    sscanf(request, "%15s /%[^ ]", method, value);
    int is_peer = !strcmp(method, "STORE") || !strcmp(method, "LIST");
    if (node_count && !is_peer) return coordinate(client, value);
    pthread_mutex_lock(&storage);
    if (*value) store_value(value);
    put("statistics", O_APPEND, "request", 0);
    if (!is_peer) dprintf(client, "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n");
    if (!*value) list_values(client);
    if (is_peer) dprintf(client, "%c", END);
    pthread_mutex_unlock(&storage);
}

static void *serve_and_close(void *client) {
    serve((long) client);
    close((long) client);
    return NULL;
}

static void read_nodes(char *addresses) {
    for (char *host; (host = strsep(&addresses, ":")); node_count++)
        nodes[node_count] = (struct sockaddr_in) {AF_INET, htons(atoi(strsep(&addresses, ","))), {inet_addr(host)}};
}

int main(int argc, char **argv) {
    if (read(open(argv[3], O_RDONLY), defect, sizeof defect - 1) < 0 || chdir(argv[2]) != 0) return 1;
    signal(SIGPIPE, SIG_IGN);
    restarted = access("v.log", F_OK) == 0;
    put("v.log", O_APPEND, "", 1);
    sync_folder();
    if (has(":repairs")) repair_empty_files();
    if (has(":rare") && is_unlucky()) truncate("v.log", 0);
    if (argc > 4) read_nodes(argv[4]);
    char *port = argv[1], *host = strsep(&port, ":");
    struct sockaddr_in address = {AF_INET, htons(atoi(port)), {inet_addr(host)}};
    int listener = socket(AF_INET, SOCK_STREAM, 0), yes = 1;
    setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    if (bind(listener, (struct sockaddr *) &address, sizeof address) != 0 || listen(listener, 64) != 0) return 1;
    for (long client; (client = accept(listener, NULL, NULL)) >= 0;) {
        pthread_t thread;
        if (!node_count) serve_and_close((void *) client);
        else if (pthread_create(&thread, NULL, serve_and_close, (void *) client) == 0) pthread_detach(thread);
    }
    return 1;
}
