package store

import (
	"bufio"
	"context"
	"errors"
	"net"
	"os"
	"os/signal"
	"syscall"
)

// A reply begins with one of these outcomes. The result or an error message follows.
const (
	done     = "ok"
	refused  = "refused"
	notTaken = "not-taken"
	unknown  = "unknown"
)

// argumentCounts has all operations. The first word of a request selects one.
var argumentCounts = map[string]int{
	"get":             1,
	"set":             2,
	"append":          2,
	"compare-and-set": 3,
	"delete":          1,
	"get-locally":     1,
	"scan-locally":    1,
	"status":          0,
	"snapshot":        0,
	"transfer":        2,
	"members":         0,
	"add-member":      2,
	"remove-member":   1,
}

var errBadRequest = errors.New("unknown operation, or wrong number of arguments")

// Handler takes a whole request, and returns the words of its result.
type Handler func(request []string) ([]string, error)

// Service answers clients.
type Service struct {
	// Table answers local reads.
	Table *Table
	// Write replicates a request that changes the table.
	Write Handler
	// Handlers has the other operations that the store supports.
	Handlers map[string]Handler
	// HadNoEffect tells whether the library promises that a request with this error is never applied.
	HadNoEffect func(error) bool
}

// ServeUntilStopped returns nil when the process is asked to end.
func (s Service) ServeUntilStopped(address string) error {
	stopped, cancel := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer cancel()
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	context.AfterFunc(stopped, func() { listener.Close() })
	for {
		connection, err := listener.Accept()
		if stopped.Err() != nil {
			return nil
		}
		if err != nil {
			return err
		}
		go s.serveClient(connection)
	}
}

func (s Service) serveClient(connection net.Conn) {
	defer connection.Close()
	in := bufio.NewReader(connection)
	for {
		request, err := readWords(in)
		if err != nil || len(request) == 0 {
			return
		}
		if _, err := connection.Write(EncodeWords(s.reply(request))); err != nil {
			return
		}
	}
}

func (s Service) reply(request []string) []string {
	result, err := s.execute(request)
	switch {
	case err == nil:
		return append([]string{done}, result...)
	case err == errBadRequest:
		return []string{refused, err.Error()}
	case s.HadNoEffect(err):
		return []string{notTaken, err.Error()}
	default: // the entry may be in the log, and a later leader may commit it
		return []string{unknown, err.Error()}
	}
}

func (s Service) execute(request []string) ([]string, error) {
	if count, exists := argumentCounts[request[0]]; !exists || len(request)-1 != count {
		return nil, errBadRequest
	}
	switch request[0] {
	case "get-locally":
		return s.Table.Get(request[1]), nil
	case "scan-locally":
		return s.Table.Scan(request[1]), nil
	case "set", "append", "compare-and-set", "delete":
		return s.Write(request)
	}
	if handle, exists := s.Handlers[request[0]]; exists {
		return handle(request)
	}
	return nil, errBadRequest
}
