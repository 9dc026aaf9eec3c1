// Shows that nsqd loses and damages the messages that it acknowledged after one append had failed.
package main

import (
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"time"
)

const before, after = 10, 200

func main() {
	if !deliversAll("control", false, true) {
		os.Exit(2)
	}
	flowing := deliversAll("after a failed append", true, false)
	waiting := deliversAll("after a failed append, with a backlog", true, true)
	if !flowing || !waiting {
		os.Exit(1)
	}
}

func deliversAll(name string, withFault, withBacklog bool) bool {
	s := start("--mem-queue-size", "0", "--sync-every", "1")
	defer s.stop()
	for n := 0; n < before; n++ {
		s.post("/pub?topic=t", fmt.Sprintf("before %93d", n))
	}
	if withFault {
		file, err := os.Stat(s.folder + "/t.diskqueue.000000.dat")
		check(err)
		s.limitFileSize(fmt.Sprint(file.Size() + 50))
		if s.accepts("/pub?topic=t", strings.Repeat("refused ", 8)) {
			panic("the limit refused nothing")
		}
		s.limitFileSize("unlimited")
	}
	if len(s.consume()) != before {
		panic("the first messages did not arrive")
	}

	if withBacklog {
		s.post("/topic/pause?topic=t", "")
	}
	var acknowledged []string
	for n := 0; n < after; n++ {
		acknowledged = append(acknowledged, fmt.Sprintf("after %94d", n))
		s.post("/pub?topic=t", acknowledged[n])
	}
	s.post("/topic/unpause?topic=t", "")

	delivered, found := s.consume(), 0
	for _, body := range acknowledged {
		if delivered[body] {
			found++
		}
	}
	fmt.Printf("%s: %d of %d later messages, %d damaged\n", name, found, after, len(delivered)-found)
	return found == after
}

func check(err error) {
	if err != nil {
		panic(err) // a panic exits with 2
	}
}

func freeAddress() string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	check(err)
	defer listener.Close()
	return listener.Addr().String()
}

type server struct {
	command           *exec.Cmd
	folder, tcp, http string
}

func start(options ...string) *server {
	folder, err := os.MkdirTemp("", "nsqd")
	check(err)
	s := &server{folder: folder, tcp: freeAddress(), http: freeAddress()}
	options = append(options, "--data-path", folder, "--tcp-address", s.tcp, "--http-address", s.http)
	s.command = exec.Command("nsqd", options...)
	check(s.command.Start())
	time.Sleep(time.Second)
	return s
}

func (s *server) stop() {
	s.command.Process.Kill()
	s.command.Wait()
	os.RemoveAll(s.folder)
}

func (s *server) accepts(path, body string) bool {
	response, err := http.Post("http://"+s.http+path, "text/plain", strings.NewReader(body))
	check(err)
	defer response.Body.Close()
	_, err = io.Copy(io.Discard, response.Body)
	check(err)
	return response.StatusCode == http.StatusOK
}

func (s *server) post(path, body string) {
	if !s.accepts(path, body) {
		panic("refused: " + path)
	}
}

func (s *server) limitFileSize(bytes string) {
	check(exec.Command("prlimit", "--pid", fmt.Sprint(s.command.Process.Pid), "--fsize="+bytes+":").Run())
}

// consume finishes messages until none has come for three seconds, and returns their bodies.
func (s *server) consume() map[string]bool {
	connection, err := net.Dial("tcp", s.tcp)
	check(err)
	defer connection.Close()
	fmt.Fprint(connection, "  V2SUB t c\nRDY 100\n")
	bodies := map[string]bool{}
	for {
		check(connection.SetReadDeadline(time.Now().Add(3 * time.Second)))
		var header struct{ Size, Kind uint32 }
		err := binary.Read(connection, binary.BigEndian, &header)
		if os.IsTimeout(err) {
			return bodies
		}
		check(err)
		frame := make([]byte, header.Size-4)
		_, err = io.ReadFull(connection, frame)
		check(err)
		switch header.Kind {
		case 0: // OK, or a heartbeat
			fmt.Fprint(connection, "NOP\n")
		case 2: // a message: time, attempts, id and body
			bodies[string(frame[26:])] = true
			fmt.Fprintf(connection, "FIN %s\n", frame[10:26])
		default:
			panic(string(frame))
		}
	}
}
