package main

import (
	"errors"
	"strconv"
	"sync/atomic"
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
	// verifiesReads selects readVerified in place of a read through the log.
	verifiesReads bool
	// caughtUpTerm is the latest term in which this node has led, and has applied all entries of earlier terms.
	caughtUpTerm atomic.Uint64
}

func (s *server) service() store.Service {
	get := s.replicate
	if s.verifiesReads {
		get = s.readVerified
	}
	return store.Service{
		Table:       s.table,
		Write:       s.replicate,
		HadNoEffect: hadNoEffect,
		Handlers: map[string]store.Handler{
			"get":           get,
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

// replicate sends a request through the log. That makes a read linearizable without leases.
func (s *server) replicate(request []string) ([]string, error) {
	future := s.raft.ApplyLog(raft.Log{Data: store.EncodeWords(request), Extensions: []byte(s.id)}, enqueueTimeout)
	if err := future.Error(); err != nil {
		return nil, err
	}
	return future.Response().([]string), nil
}

// readVerified reads the table of a leader that a majority still follows. A write is acknowledged only once it is in
// that table, so no index needs awaiting after the first barrier of a term.
func (s *server) readVerified(request []string) ([]string, error) {
	term := s.raft.CurrentTerm()
	if s.caughtUpTerm.Load() != term {
		if err := s.raft.Barrier(enqueueTimeout).Error(); err != nil {
			return nil, err
		}
		s.caughtUpTerm.Store(term)
	}
	row := s.table.Get(request[1])
	if err := s.raft.VerifyLeader().Error(); err != nil {
		return nil, err
	}
	if s.raft.CurrentTerm() != term {
		return nil, raft.ErrNotLeader
	}
	return row, nil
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
