package main

import (
	"errors"
	"io"
	"log"

	"github.com/hashicorp/raft"

	"store"
)

// origin is the term of a log entry, and the node that proposed it.
type origin struct {
	term uint64
	node string
}

// machine implements raft.FSM.
type machine struct {
	table *store.Table
	// lastOrigin needs no lock, since only Apply uses it.
	lastOrigin origin
}

func (m *machine) Apply(committed *raft.Log) any {
	if from := (origin{committed.Term, string(committed.Extensions)}); from != m.lastOrigin {
		log.Printf("applying entries of term %d by node %s from index %d", from.term, from.node, committed.Index)
		m.lastOrigin = from
	}
	return m.table.Apply(committed.Index, committed.Data)
}

// Snapshot copies the state, since Raft applies further entries while it persists the snapshot.
func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	return snapshot{m.table.Copy()}, nil
}

func (m *machine) Restore(saved io.ReadCloser) error {
	return m.table.Restore(saved)
}

// snapshot implements raft.FSMSnapshot.
type snapshot struct {
	contents store.Contents
}

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if err := s.contents.Save(sink); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

func (snapshot) Release() {}
