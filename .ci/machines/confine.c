// confine ubuntu|container COMMAND...
// Runs a command under the seccomp rules of that machine. For a container it is also process 1.
#define _GNU_SOURCE
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#define SET_UP_FAILED 125
#define ANY_NAMESPACE \
    (CLONE_NEWCGROUP | CLONE_NEWIPC | CLONE_NEWNET | CLONE_NEWNS | CLONE_NEWPID | CLONE_NEWUSER | CLONE_NEWUTS)

// The calls that Docker's default profile leaves out, as far as a server or Casebook may use them.
static const int NOT_IN_DOCKER[] = {
    SYS_add_key, SYS_bpf, SYS_fsconfig, SYS_fsmount, SYS_fsopen, SYS_fspick, SYS_io_uring_enter,
    SYS_io_uring_register, SYS_io_uring_setup, SYS_kcmp, SYS_keyctl, SYS_mount, SYS_mount_setattr, SYS_move_mount,
    SYS_open_tree, SYS_perf_event_open, SYS_pidfd_getfd, SYS_pivot_root, SYS_process_madvise, SYS_request_key,
    SYS_setns, SYS_umount2, SYS_unshare, SYS_userfaultfd};

static struct sock_filter program[256];
static unsigned short length;

static void add(unsigned short code, unsigned operand, int skip_if_true, int skip_if_false) {
    program[length++] = (struct sock_filter) {code, skip_if_true, skip_if_false, operand};
}

static void refuse(int call, int error) {
    add(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr), 0, 0);
    add(BPF_JMP | BPF_JEQ | BPF_K, call, 0, 1);
    add(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | error, 0, 0);
}

// Refuses a call whose first argument has one of the flags. With all bits set, personality() only asks.
static void refuse_flags(int call, unsigned flags) {
    add(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr), 0, 0);
    add(BPF_JMP | BPF_JEQ | BPF_K, call, 0, 4);
    add(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args), 0, 0);
    add(BPF_JMP | BPF_JEQ | BPF_K, ~0u, 2, 0);
    add(BPF_JMP | BPF_JSET | BPF_K, flags, 0, 1);
    add(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM, 0, 0);
}

static void fail(const char *what) {
    perror(what);
    exit(SET_UP_FAILED);
}

// Returns in the child. The parent waits for that child alone, so orphans stay zombies.
static void become_process_1(void) {
    int status;
    pid_t child = fork();
    if (child == 0) return;
    if (child < 0 || waitpid(child, &status, 0) < 0) fail("fork");
    exit(WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status));
}

int main(int count, char **words) {
    if (count < 3) return SET_UP_FAILED;
    refuse(SYS_clone3, ENOSYS); // a filter cannot read its flags, and the C library falls back to clone()
    if (strcmp(words[1], "container") == 0) {
        become_process_1();
        for (size_t i = 0; i < sizeof NOT_IN_DOCKER / sizeof *NOT_IN_DOCKER; i++) refuse(NOT_IN_DOCKER[i], EPERM);
        refuse_flags(SYS_clone, ANY_NAMESPACE);
        refuse_flags(SYS_personality, ~(PER_LINUX32 | UNAME26));
    } else {
        refuse_flags(SYS_clone, CLONE_NEWUSER);
        refuse_flags(SYS_unshare, CLONE_NEWUSER);
    }
    add(BPF_RET | BPF_K, SECCOMP_RET_ALLOW, 0, 0);
    if (prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog) {length, program})) fail("seccomp");
    execvp(words[2], words + 2);
    fail(words[2]);
}
