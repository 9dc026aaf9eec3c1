package main

import (
	"bytes"
	"encoding/gob"
	"errors"
	"io"
	"log"
	"maps"
	"strconv"
	"strings"
	"sync"

	"github.com/hashicorp/raft"
)

// entry is a value with the log index of its write.
type entry struct {
	Value   string
	Version uint64
}

// contents is the replicated state. A copy of it is a raft.FSMSnapshot.
type contents struct {
	Entries   map[string]entry
	LastWrite uint64
}

// origin is the term of a log entry, and the node that proposed it.
type origin struct {
	term uint64
	node string
}

// store is the state machine. It lives in memory, and Raft rebuilds it from a snapshot and the log at each start.
type store struct {
	lock sync.RWMutex
	data contents
	// lastOrigin needs no lock, since only Apply uses it.
	lastOrigin origin
}

func newStore() *store {
	return &store{data: contents{Entries: map[string]entry{}}}
}

// Apply executes a committed request, which the server has validated, and returns the words of its result.
func (s *store) Apply(committed *raft.Log) any {
	if from := (origin{committed.Term, string(committed.Extensions)}); from != s.lastOrigin {
		log.Printf("applying entries of term %d by node %s from index %d", from.term, from.node, committed.Index)
		s.lastOrigin = from
	}
	request, err := readWords(bytes.NewReader(committed.Data))
	if err != nil {
		log.Panicf("entry %d is unreadable: %v", committed.Index, err)
	}
	if request[0] == "get" {
		return s.get(request[1])
	}
	return []string{strconv.FormatBool(s.write(committed.Index, request[0], request[1], request[2:]))}
}

// write returns whether it changed the key.
func (s *store) write(index uint64, operation, key string, values []string) bool {
	s.lock.Lock()
	defer s.lock.Unlock()
	s.data.LastWrite = index
	old, exists := s.data.Entries[key]
	switch operation {
	case "set":
		s.data.Entries[key] = entry{values[0], index}
	case "append":
		s.data.Entries[key] = entry{old.Value + values[0], index}
	case "compare-and-set":
		if !exists || old.Value != values[0] {
			return false
		}
		s.data.Entries[key] = entry{values[1], index}
	case "delete":
		delete(s.data.Entries, key)
		return exists
	default:
		log.Panicf("entry %d has the unknown operation %q", index, operation)
	}
	return true
}

// get returns the key, its value and its version, or nothing.
func (s *store) get(key string) []string {
	s.lock.RLock()
	defer s.lock.RUnlock()
	if found, exists := s.data.Entries[key]; exists {
		return found.row(key)
	}
	return nil
}

// scan returns the same for all keys with the prefix, in any order.
func (s *store) scan(prefix string) []string {
	s.lock.RLock()
	defer s.lock.RUnlock()
	var rows []string
	for key, found := range s.data.Entries {
		if strings.HasPrefix(key, prefix) {
			rows = append(rows, found.row(key)...)
		}
	}
	return rows
}

func (e entry) row(key string) []string {
	return []string{key, e.Value, strconv.FormatUint(e.Version, 10)}
}

func (s *store) lastWrite() uint64 {
	s.lock.RLock()
	defer s.lock.RUnlock()
	return s.data.LastWrite
}

// Snapshot copies the state, since Raft applies further entries while it persists the snapshot.
func (s *store) Snapshot() (raft.FSMSnapshot, error) {
	s.lock.RLock()
	defer s.lock.RUnlock()
	return contents{maps.Clone(s.data.Entries), s.data.LastWrite}, nil
}

// Restore replaces the whole state.
func (s *store) Restore(snapshot io.ReadCloser) error {
	restored := contents{Entries: map[string]entry{}}
	if err := gob.NewDecoder(snapshot).Decode(&restored); err != nil {
		return err
	}
	s.lock.Lock()
	defer s.lock.Unlock()
	s.data = restored
	return nil
}

// Persist implements raft.FSMSnapshot.
func (c contents) Persist(sink raft.SnapshotSink) error {
	if err := gob.NewEncoder(sink).Encode(c); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

// Release implements raft.FSMSnapshot.
func (contents) Release() {}
