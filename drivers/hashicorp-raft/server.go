package main

import (
	"bufio"
	"errors"
	"net"
	"strconv"
	"time"

	"github.com/hashicorp/raft"
)

// enqueueTimeout limits the wait until Raft takes a request, but not the wait for its commit.
const enqueueTimeout = time.Second

// A reply begins with one of these outcomes. The result or an error message follows.
const (
	done     = "ok"
	refused  = "refused"
	notTaken = "not-taken"
	unknown  = "unknown"
)

// operations are selected by the first word of a request.
var operations = map[string]struct {
	arguments int
	run       func(s *server, request []string) ([]string, error)
}{
	"get":             {1, (*server).replicate},
	"set":             {2, (*server).replicate},
	"append":          {2, (*server).replicate},
	"compare-and-set": {3, (*server).replicate},
	"delete":          {1, (*server).replicate},
	"get-locally":     {1, (*server).getLocally},
	"scan-locally":    {1, (*server).scanLocally},
	"status":          {0, (*server).status},
	"snapshot":        {0, (*server).snapshot},
	"transfer":        {2, (*server).transfer},
	"members":         {0, (*server).members},
	"add-member":      {2, (*server).addMember},
	"remove-member":   {1, (*server).removeMember},
}

// server answers clients. A follower does not forward their requests.
type server struct {
	id    raft.ServerID
	raft  *raft.Raft
	store *store
}

func (s *server) serve(listener net.Listener) error {
	for {
		connection, err := listener.Accept()
		if err != nil {
			return err
		}
		go s.serveClient(connection)
	}
}

func (s *server) serveClient(connection net.Conn) {
	defer connection.Close()
	in := bufio.NewReader(connection)
	for {
		request, err := readWords(in)
		if err != nil || len(request) == 0 {
			return
		}
		if _, err := connection.Write(encodeWords(s.reply(request))); err != nil {
			return
		}
	}
}

func (s *server) reply(request []string) []string {
	operation, exists := operations[request[0]]
	if !exists || len(request)-1 != operation.arguments {
		return []string{refused, "unknown operation, or wrong number of arguments"}
	}
	result, err := operation.run(s, request)
	switch err {
	case nil:
		return append([]string{done}, result...)
	case raft.ErrNotLeader, raft.ErrLeadershipTransferInProgress, raft.ErrEnqueueTimeout:
		return []string{notTaken, err.Error()}
	default: // the entry may be in the log, and a later leader may commit it
		return []string{unknown, err.Error()}
	}
}

// replicate sends a request through the log. Reads go this way too, which makes them linearizable without leases.
func (s *server) replicate(request []string) ([]string, error) {
	future := s.raft.ApplyLog(raft.Log{Data: encodeWords(request), Extensions: []byte(s.id)}, enqueueTimeout)
	if err := future.Error(); err != nil {
		return nil, err
	}
	return future.Response().([]string), nil
}

func (s *server) getLocally(request []string) ([]string, error) {
	return s.store.get(request[1]), nil
}

func (s *server) scanLocally(request []string) ([]string, error) {
	return s.store.scan(request[1]), nil
}

// status returns the leader, its term and the index of the last applied write. Only the leader names the term: the
// library updates both separately, so a follower may pair a new term with the old leader.
func (s *server) status([]string) ([]string, error) {
	termBefore := s.raft.CurrentTerm()
	_, leader := s.raft.LeaderWithID()
	term := ""
	if leader == s.id && s.raft.CurrentTerm() == termBefore {
		term = strconv.FormatUint(termBefore, 10)
	}
	return []string{string(leader), term, strconv.FormatUint(s.store.lastWrite(), 10)}, nil
}

func (s *server) snapshot([]string) ([]string, error) {
	err := s.raft.Snapshot().Error()
	if errors.Is(err, raft.ErrNothingNewToSnapshot) {
		return nil, nil
	}
	return nil, err
}

func (s *server) transfer(request []string) ([]string, error) {
	return nil, s.raft.LeadershipTransferToServer(raft.ServerID(request[1]), raft.ServerAddress(request[2])).Error()
}

func (s *server) members([]string) ([]string, error) {
	future := s.raft.GetConfiguration()
	if err := future.Error(); err != nil {
		return nil, err
	}
	var ids []string
	for _, member := range future.Configuration().Servers {
		ids = append(ids, string(member.ID))
	}
	return ids, nil
}

func (s *server) addMember(request []string) ([]string, error) {
	return nil, s.raft.AddVoter(raft.ServerID(request[1]), raft.ServerAddress(request[2]), 0, enqueueTimeout).Error()
}

func (s *server) removeMember(request []string) ([]string, error) {
	return nil, s.raft.RemoveServer(raft.ServerID(request[1]), 0, enqueueTimeout).Error()
}
