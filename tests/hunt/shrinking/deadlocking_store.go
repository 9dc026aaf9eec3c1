// Serves "POST /VALUE" and "GET /" at an address, with its data in a folder. After a restart, each write deadlocks.
package main

import (
	"log"
	"net/http"
	"os"
	"sync"
)

func main() {
	path := os.Args[2] + "/values"
	var lock sync.Mutex
	if stored, _ := os.ReadFile(path); len(stored) > 0 {
		lock.Lock()
	}
	file, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(http.ListenAndServe(os.Args[1], http.HandlerFunc(func(reply http.ResponseWriter, request *http.Request) {
		if request.Method == http.MethodGet {
			http.ServeFile(reply, request, path)
			return
		}
		lock.Lock()
		defer lock.Unlock()
		if _, err := file.WriteString(request.URL.Path[1:] + "\n"); err != nil {
			log.Fatal(err)
		}
	})))
}
