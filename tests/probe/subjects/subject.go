// As subject.c.
package main

import "time"

//go:noinline
func commitEntry() { print("after\n") }

func main() {
	go func() {
		for range time.Tick(2 * time.Millisecond) {
			print("beat\n")
		}
	}()
	for range time.Tick(5 * time.Millisecond) {
		print("before\n")
		commitEntry()
	}
}
