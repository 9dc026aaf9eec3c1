package main

// #include <unistd.h>
import "C"

// With cgo, Go starts its threads by libc.
var _ = C.getpid()
