// A sound server in Go. RuntimesTest describes its protocol.
package main

import (
	"fmt"
	"log"
	"net/http"
	"os"
	"path/filepath"
)

func require(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func save(value string) {
	draft, err := os.Create("." + value)
	require(err)
	_, err = fmt.Fprintln(draft, value)
	require(err)
	require(draft.Sync()) // syncs the value
	require(draft.Close())
	require(os.Rename("."+value, value))
	folder, err := os.Open(".")
	require(err)
	require(folder.Sync())
	require(folder.Close())
}

func answer(response http.ResponseWriter, request *http.Request) {
	if request.Method != http.MethodGet {
		save(request.URL.Path[1:])
		return
	}
	names, err := filepath.Glob("c*")
	require(err)
	for _, name := range names {
		text, err := os.ReadFile(name)
		require(err)
		response.Write(text)
	}
}

func main() {
	if os.Args[1] == "serve" {
		require(http.ListenAndServe("127.0.0.1:"+os.Args[2], http.HandlerFunc(answer)))
	}
	for _, value := range os.Args[2:] {
		save(value)
		fmt.Println(value)
	}
}
