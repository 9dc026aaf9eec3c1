package main

import (
	"errors"
	"strconv"
	"time"

	"github.com/hashicorp/raft"

	"store"
)

// enqueueTimeout limits the wait until Raft takes a request, but not the wait for its commit.
const enqueueTimeout = time.Second

// server answers clients. A follower does not forward their requests.
type server struct {
	id    raft.ServerID
	raft  *raft.Raft
	table *store.Table
}

func (s *server) service() store.Service {
	return store.Service{
		Table:       s.table,
		Write:       s.replicate,
		HadNoEffect: hadNoEffect,
		Handlers: map[string]store.Handler{
			"get":           s.replicate,
			"status":        s.status,
			"snapshot":      s.snapshot,
			"transfer":      s.transfer,
			"members":       s.members,
			"add-member":    s.addMember,
			"remove-member": s.removeMember,
		},
	}
}

func hadNoEffect(err error) bool {
	return err == raft.ErrNotLeader || err == raft.ErrLeadershipTransferInProgress || err == raft.ErrEnqueueTimeout
}

// replicate sends a request through the log. Reads go this way too, which makes them linearizable without leases.
func (s *server) replicate(request []string) ([]string, error) {
	future := s.raft.ApplyLog(raft.Log{Data: store.EncodeWords(request), Extensions: []byte(s.id)}, enqueueTimeout)
	if err := future.Error(); err != nil {
		return nil, err
	}
	return future.Response().([]string), nil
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
	return []string{string(leader), term, strconv.FormatUint(s.table.LastWrite(), 10)}, nil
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
