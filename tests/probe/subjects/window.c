/* Moves money in a mapped file. A crash between debit and credit loses some, and no system call lies in between. */
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

static long *accounts;

void debit(void) { accounts[0]--; }
void credit(void) { accounts[1]++; }

int main(int count, char **arguments) {
    int file = open(arguments[1], O_RDWR | O_CREAT, 0600);
    ftruncate(file, 2 * sizeof(long));
    accounts = mmap(0, 2 * sizeof(long), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (accounts[0] + accounts[1] != 0) return 3;
    write(1, "open\n", 5);
    for (;; usleep(2000)) {
        debit();
        credit();
    }
}
