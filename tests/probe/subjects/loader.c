/* Runs the main function of a shared library. */
#include <dlfcn.h>

int main(int count, char **arguments) {
    int (*run)(void) = dlsym(dlopen(arguments[1], RTLD_NOW), "main");
    return run();
}
