// Shows that nsqd acknowledges messages on a full disk, and drops them.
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

const backlog, further = 10000, 200 // the backlog is the default of --mem-queue-size

func main() {
	if !deliversAll("control", false) {
		os.Exit(2)
	}
	if !deliversAll("full disk", true) {
		os.Exit(1)
	}
}

func deliversAll(name string, withFault bool) bool {
	s := start()
	defer s.stop()
	s.post("/topic/create?topic=t", "")
	s.post("/channel/create?topic=t&channel=c", "")
	var acknowledged []string
	for n := 0; n < backlog; n++ {
		acknowledged = append(acknowledged, fmt.Sprint("backlog ", n))
	}
	s.post("/mpub?topic=t", strings.Join(acknowledged, "\n"))
	time.Sleep(time.Second)

	if withFault {
		s.limitFileSize("0")
	}
	refused := 0
	for n := 0; n < further; n++ {
		if body := fmt.Sprint("further ", n); s.accepts("/pub?topic=t", body) {
			acknowledged = append(acknowledged, body)
		} else {
			refused++
		}
	}
	time.Sleep(time.Second)
	s.limitFileSize("unlimited")

	delivered, lost := s.consume(), 0
	for _, body := range acknowledged {
		if !delivered[body] {
			lost++
		}
	}
	fmt.Printf("%s: %d acknowledged, %d refused, %d lost\n", name, len(acknowledged), refused, lost)
	return lost == 0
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
