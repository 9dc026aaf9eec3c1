package main

import (
	"context"
	"errors"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/lni/dragonboat/v3"
	"github.com/lni/dragonboat/v3/raftio"

	"store"
)

// requestTicks limits a request. The library does not resend one that a follower has forwarded in vain.
const requestTicks = 4 * electionTicks

// server answers clients. The library forwards a follower's requests to the leader.
type server struct {
	host   *dragonboat.NodeHost
	table  *store.Table
	leader atomic.Pointer[raftio.LeaderInfo]
}

func (s *server) service() store.Service {
	return store.Service{
		Table:       s.table,
		Write:       s.withTimeout(s.propose),
		HadNoEffect: hadNoEffect,
		Handlers: map[string]store.Handler{
			"get":      s.withTimeout(s.read),
			"snapshot": s.withTimeout(s.snapshot),
			"status":   s.status,
			"transfer": s.transfer,
		},
	}
}

func hadNoEffect(err error) bool {
	return errors.Is(err, dragonboat.ErrClusterNotReady) || errors.Is(err, dragonboat.ErrSystemBusy)
}

func (s *server) withTimeout(handle func(context.Context, []string) ([]string, error)) store.Handler {
	timeout := requestTicks * time.Duration(s.host.NodeHostConfig().RTTMillisecond) * time.Millisecond
	return func(request []string) ([]string, error) {
		limited, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		return handle(limited, request)
	}
}

func (s *server) propose(limited context.Context, request []string) ([]string, error) {
	result, err := s.host.SyncPropose(limited, s.host.GetNoOPSession(clusterID), store.EncodeWords(request))
	if err != nil {
		return nil, err
	}
	return store.DecodeWords(result.Data)
}

// read uses the ReadIndex protocol.
func (s *server) read(limited context.Context, request []string) ([]string, error) {
	row, err := s.host.SyncRead(limited, clusterID, request[1])
	if err != nil {
		return nil, err
	}
	return row.([]string), nil
}

func (s *server) snapshot(limited context.Context, _ []string) ([]string, error) {
	_, err := s.host.SyncRequestSnapshot(limited, clusterID, dragonboat.DefaultSnapshotOption)
	if errors.Is(err, dragonboat.ErrRejected) { // nothing is new, or a snapshot is under way
		return nil, nil
	}
	return nil, err
}

// LeaderUpdated implements raftio.IRaftEventListener.
func (s *server) LeaderUpdated(info raftio.LeaderInfo) {
	s.leader.Store(&info)
}

// status returns the leader, its term and the index of the last applied write.
func (s *server) status([]string) ([]string, error) {
	applied := strconv.FormatUint(s.table.LastWrite(), 10)
	info := s.leader.Load()
	if info == nil || info.LeaderID == raftio.NoLeader {
		return []string{"", "", applied}, nil
	}
	return []string{strconv.FormatUint(info.LeaderID, 10), strconv.FormatUint(info.Term, 10), applied}, nil
}

func (s *server) transfer(request []string) ([]string, error) {
	successor, err := strconv.ParseUint(request[1], 10, 64)
	if err != nil {
		return nil, err
	}
	return nil, s.host.RequestLeaderTransfer(clusterID, successor)
}
