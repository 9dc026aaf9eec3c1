// A preloaded library that gives Linux three traits of macOS:
//   * there is no /proc/self, by which the kit tells the two systems apart;
//   * 127.0.0.1 is the only loopback address of IPv4;
//   * a TCP socket that is bound and does not listen leaves connections unanswered, where Linux refuses them.
// It shows nothing of macOS's own binaries, code signing or file system.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dlfcn.h>
#include <errno.h>
#include <linux/filter.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>

#define REAL(name) ((__typeof__(&name)) dlsym(RTLD_NEXT, #name))

static int fail(int error) {
    errno = error;
    return -1;
}

static int is_hidden(const char *path) {
    return strcmp(path, "/proc/self") == 0;
}

int stat(const char *path, struct stat *status) {
    return is_hidden(path) ? fail(ENOENT) : REAL(stat)(path, status);
}

int stat64(const char *path, struct stat64 *status) {
    return is_hidden(path) ? fail(ENOENT) : REAL(stat64)(path, status);
}

// A JDK that was built for an older C library calls these two, which the headers no longer declare.
int __xstat(int version, const char *path, struct stat *status) {
    return stat(path, status);
}

int __xstat64(int version, const char *path, struct stat64 *status) {
    return stat64(path, status);
}

int statx(int folder, const char *path, int flags, unsigned mask, struct statx *status) {
    const char *volatile given = path; // some programs pass null to see whether the call exists
    return given && is_hidden(given) ? fail(ENOENT) : REAL(statx)(folder, given, flags, mask, status);
}

// Java gives an address of IPv4 as a mapped one of IPv6. Any other address is 0.
static in_addr_t ipv4_of(const struct sockaddr *address) {
    const struct in6_addr *six = &((const struct sockaddr_in6 *) address)->sin6_addr;
    if (address->sa_family == AF_INET) return ntohl(((const struct sockaddr_in *) address)->sin_addr.s_addr);
    return address->sa_family == AF_INET6 && IN6_IS_ADDR_V4MAPPED(six) ? ntohl(six->s6_addr32[3]) : 0;
}

static int option(int socket, int name) {
    int value = 0;
    getsockopt(socket, SOL_SOCKET, name, &value, &(socklen_t) {sizeof value});
    return value;
}

// Such a socket listens, and drops each packet, until its program calls listen() or connect().
static void silence(int socket) {
    struct sock_filter drop = BPF_STMT(BPF_RET | BPF_K, 0);
    setsockopt(socket, SOL_SOCKET, SO_ATTACH_FILTER, &(struct sock_fprog) {1, &drop}, sizeof(struct sock_fprog));
    REAL(listen)(socket, 1);
}

// Returns whether it was silent.
static int end_silence(int socket) {
    return setsockopt(socket, SOL_SOCKET, SO_DETACH_FILTER, &(int) {0}, sizeof(int)) == 0;
}

int bind(int socket, __CONST_SOCKADDR_ARG address, socklen_t size) {
    in_addr_t host = ipv4_of(address.__sockaddr__);
    if (host >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET && host != INADDR_LOOPBACK) return fail(EADDRNOTAVAIL);
    if (REAL(bind)(socket, address, size) != 0) return -1;
    if (host == INADDR_LOOPBACK && address.__sockaddr_in__->sin_port != 0 && option(socket, SO_TYPE) == SOCK_STREAM)
        silence(socket);
    return 0;
}

int listen(int socket, int backlog) {
    end_silence(socket);
    return REAL(listen)(socket, backlog);
}

int connect(int socket, __CONST_SOCKADDR_ARG address, socklen_t size) {
    if (option(socket, SO_ACCEPTCONN) && end_silence(socket)) shutdown(socket, SHUT_RD);
    return REAL(connect)(socket, address, size);
}
