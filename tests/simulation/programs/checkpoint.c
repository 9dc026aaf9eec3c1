// Builds up state, asks for a checkpoint, and then prints and changes that state. The reply says how the run ends.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <unistd.h>
#include <xmmintrin.h>

#define SHOW(value) printf("%s = %ld\n", #value, (long) (value))

enum { CONTROL_CALL = 1000, THREADS = 4, LARGE = 1 << 21, PAGE = 4096, SECOND_LOG = 40, PORT = 7000 };

static __thread long own_value;
static pthread_t threads[THREADS];
static pthread_barrier_t barrier;
static char *large, *guarded, *shared, home_file[PAGE];
static int log_file, device, event, timer, epoll, listener, orphaned, unread[2], to_helper[2];
static pid_t helper;
static struct sockaddr_in address = {.sin_family = AF_INET};
static volatile sig_atomic_t signals;

static void count_signal(int number) {
    signals++;
}

static void *keep_own_state(void *value) {
    sigset_t mask = {0};
    char name[16];
    pid_t id = gettid();
    own_value = (long) value;
    sigaddset(&mask, SIGUSR2);
    pthread_sigmask(SIG_BLOCK, &mask, NULL);
    pthread_setname_np(pthread_self(), "keeper");
    _MM_SET_ROUNDING_MODE(_MM_ROUND_UP);
    pthread_barrier_wait(&barrier);
    pthread_sigmask(SIG_BLOCK, NULL, &mask);
    pthread_getname_np(pthread_self(), name, sizeof name);
    int is_kept = id == gettid() && sigismember(&mask, SIGUSR2) && !strcmp(name, "keeper");
    return (void *) (is_kept && _MM_GET_ROUNDING_MODE() == _MM_ROUND_UP ? own_value : -1);
}

static void prepare_files(void) {
    mkdir("folder", 0750);
    chdir("folder");
    umask(077);
    log_file = open("log", O_RDWR | O_CREAT | O_CLOEXEC, 0666);
    dup2(log_file, SECOND_LOG);
    write(log_file, "warm", 4);
    link("log", "linked");
    symlink("log", "pointer");
    sprintf(home_file, "%s/written", getenv("HOME"));
    close(creat(home_file, 0600));
    device = open("/dev/urandom", O_RDONLY);
}

static void use_files(struct stat *before) {
    struct stat now;
    SHOW(stat("pointer", &now));
    SHOW(now.st_ino == before->st_ino && now.st_dev == before->st_dev);
    SHOW(now.st_mtim.tv_nsec == before->st_mtim.tv_nsec);
    SHOW(now.st_mode);
    SHOW(now.st_nlink);
    SHOW(now.st_size);
    SHOW(write(SECOND_LOG, "run", 3));
    SHOW(lseek(log_file, 0, SEEK_CUR));
    SHOW(unlink(home_file));
    SHOW(mkdir("new", 0777));
    SHOW(umask(0));
    for (int descriptor = 0; descriptor <= SECOND_LOG; descriptor++)
        printf("%d:%d:%o ", descriptor, fcntl(descriptor, F_GETFD), fcntl(descriptor, F_GETFL) & O_NONBLOCK);
}

static void prepare_channels(void) {
    pipe2(unread, O_NONBLOCK);
    write(unread[1], "abc", 3);
    close(unread[1]);
    event = eventfd(7, EFD_NONBLOCK);
    timer = timerfd_create(CLOCK_MONOTONIC, 0);
    timerfd_settime(timer, 0, &(struct itimerspec){.it_value.tv_sec = 5}, NULL);
    epoll = epoll_create1(EPOLL_CLOEXEC);
    epoll_ctl(epoll, EPOLL_CTL_ADD, event, &(struct epoll_event){EPOLLIN | EPOLLET});
    epoll_ctl(epoll, EPOLL_CTL_ADD, unread[0], &(struct epoll_event){EPOLLIN});
    address.sin_port = htons(PORT);
    listener = socket(AF_INET, SOCK_STREAM, 0);
    bind(listener, (void *) &address, sizeof address);
    listen(listener, 1);
    orphaned = socket(AF_INET, SOCK_STREAM, 0);
    connect(orphaned, (void *) &address, sizeof address);
    close(accept(listener, NULL, NULL));
}

static void use_channels(void) {
    struct epoll_event events[2];
    long value;
    SHOW(epoll_wait(epoll, events, 2, 0));
    SHOW(epoll_wait(epoll, events, 2, 0));
    SHOW(read(unread[0], &value, sizeof value));
    SHOW(read(unread[0], &value, sizeof value));
    SHOW((read(event, &value, sizeof value), value));
    SHOW((read(timer, &value, sizeof value), value));
    SHOW(read(orphaned, &value, 1) == 0 || errno == ECONNRESET);
    SHOW(connect(socket(AF_INET, SOCK_STREAM, 0), (void *) &address, sizeof address));
}

static void prepare_process(void) {
    large = memset(mmap(NULL, LARGE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0), 1, LARGE);
    guarded = large + LARGE - PAGE;
    mprotect(guarded, PAGE, PROT_NONE);
    shared = memset(mmap(NULL, PAGE, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0), 2, PAGE);
    signal(SIGUSR1, count_signal);
    setrlimit(RLIMIT_NOFILE, &(struct rlimit){100, 200});
    system("true");
    pipe2(to_helper, O_CLOEXEC);
    if ((helper = fork()) == 0) {
        dup2(to_helper[0], STDIN_FILENO);
        execlp("cat", "cat", NULL);
    }
    close(to_helper[0]);
    pthread_barrier_init(&barrier, NULL, THREADS + 1);
    for (long i = 0; i < THREADS; i++) pthread_create(&threads[i], NULL, keep_own_state, (void *) i);
}

static void use_process(void) {
    void *result;
    SHOW(large[0]++);
    SHOW(shared[0]++);
    SHOW((madvise(large + PAGE, PAGE, MADV_DONTNEED), large[PAGE]));
    SHOW((mprotect(guarded, PAGE, PROT_READ), guarded[0]));
    SHOW(syscall(SYS_brk, 0));
    SHOW(*(char *) memset(alloca(LARGE), 1, LARGE));
    SHOW((raise(SIGUSR1), signals));
    SHOW(sysconf(_SC_OPEN_MAX));
    pthread_barrier_wait(&barrier);
    for (int i = 0; i < THREADS; i++) SHOW((pthread_join(threads[i], &result), result));
    dprintf(to_helper[1], "the helper answers\n");
    close(to_helper[1]);
    SHOW(wait(NULL) == helper);
    system("echo the next process is $$");
}

static void add_obstacle(const char *name) {
    if (!strcmp(name, "alarm")) alarm(1000);
    if (!strcmp(name, "lock")) flock(log_file, LOCK_EX);
    if (!strcmp(name, "shared") && fork() == 0) pause();
    if (!strcmp(name, "connection")) connect(socket(AF_INET, SOCK_STREAM, 0), (void *) &address, sizeof address);
    if (!strcmp(name, "zombie") && fork() == 0) _exit(0);
}

static void draw_numbers(void) {
    for (int i = 0; i < 2; i++) {
        long number;
        read(device, &number, sizeof number);
        printf("drawn: %lx\n", number);
        sleep(100);
    }
}

int main(int count, char **arguments) {
    char reply[32] = "";
    struct stat before;
    setbuf(stdout, NULL);
    prepare_files();
    prepare_channels();
    prepare_process();
    add_obstacle(arguments[1]);
    fstat(log_file, &before);
    sleep(2);
    clock_t used = clock();
    syscall(CONTROL_CALL, "checkpoint", strlen("checkpoint"), reply, sizeof reply - 1);
    SHOW(time(NULL));
    SHOW(clock() >= used);
    use_files(&before);
    use_channels();
    use_process();
    draw_numbers();
    if (!strcmp(reply, "+deadlock")) pause();
    if (!strcmp(reply, "+refused")) syscall(SYS_msgget, 0, 0);
    while (!strcmp(reply, "+endless")) sleep(1);
    return 0;
}
