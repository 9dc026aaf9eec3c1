/* Serves all the time, and compacts only when a file asks for it. */
#include <stdio.h>
#include <unistd.h>

void serve(void) { puts("after"); }
void compact(void) { puts("compacted"); }

int main(void) {
    setlinebuf(stdout);
    for (;; usleep(2000)) {
        serve();
        if (unlink("compact") == 0) compact();
    }
}
