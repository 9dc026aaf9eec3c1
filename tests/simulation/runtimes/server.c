// A sound server in C, which names its drafts by OpenSSL's random numbers. RuntimesTest describes its protocol.
#include <arpa/inet.h>
#include <fcntl.h>
#include <glob.h>
#include <openssl/rand.h>
#include <openssl/ssl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static void require(int holds, const char *call) {
    if (holds) return;
    perror(call);
    exit(1);
}

static void save(const char *value) {
    unsigned long number;
    char name[32];
    require(RAND_bytes((unsigned char *)&number, sizeof number) == 1, "RAND_bytes");
    snprintf(name, sizeof name, ".%lx", number);
    int draft = open(name, O_WRONLY | O_CREAT | O_EXCL, 0644);
    require(dprintf(draft, "%s\n", value) > 0, "write");
    require(!fsync(draft), "fsync"); // syncs the value
    close(draft);
    require(!rename(name, value), "rename");
    int folder = open(".", O_RDONLY);
    require(!fsync(folder), "fsync");
    close(folder);
}

static void load(FILE *body) {
    glob_t names;
    char text[256];
    if (glob("c*", 0, NULL, &names)) return;
    for (size_t i = 0; i < names.gl_pathc; i++) {
        int file = open(names.gl_pathv[i], O_RDONLY);
        ssize_t length = read(file, text, sizeof text);
        require(length >= 0, "read");
        fwrite(text, 1, length, body);
        close(file);
    }
    globfree(&names);
}

static void *answer(void *connection) {
    FILE *client = connection;
    char method[16], path[128], line[512] = "", *text;
    size_t length;
    if (fscanf(client, "%15s %127s", method, path) == 2)
        while (fgets(line, sizeof line, client) && strcmp(line, "\r\n")) {}
    if (!strcmp(line, "\r\n")) {
        FILE *body = open_memstream(&text, &length);
        if (strcmp(method, "GET")) save(path + 1);
        else load(body);
        fclose(body);
        dprintf(fileno(client), "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: %zu\r\n\r\n", length);
        send(fileno(client), text, length, 0);
        free(text);
    }
    fclose(client);
    return NULL;
}

static void serve(int port) {
    int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
    struct sockaddr_in address = {AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}, {0}};
    setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    require(!bind(listener, (struct sockaddr *)&address, sizeof address) && !listen(listener, 128), "listen");
    signal(SIGPIPE, SIG_IGN);
    for (pthread_t thread;;) {
        int client = accept(listener, NULL, NULL);
        if (client >= 0 && !pthread_create(&thread, NULL, answer, fdopen(client, "r"))) pthread_detach(thread);
    }
}

int main(int count, char **words) {
    require(SSL_CTX_new(TLS_server_method()) != NULL, "SSL_CTX_new");
    if (!strcmp(words[1], "serve")) serve(atoi(words[2]));
    for (int i = 2; i < count; i++) {
        save(words[i]);
        puts(words[i]);
    }
}
