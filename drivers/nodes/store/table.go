// Package store has what the example stores in Go share: their data and their client protocol.
// ../ExampleStore.java is the client.
package store

import (
	"encoding/gob"
	"io"
	"log"
	"maps"
	"strconv"
	"strings"
	"sync"
)

// entry is a value with the version of its write.
type entry struct {
	Value   string
	Version uint64
}

// Contents is the replicated state.
type Contents struct {
	Entries   map[string]entry
	LastWrite uint64
}

// Table lives in memory, and Raft rebuilds it from a snapshot and the log at each start.
type Table struct {
	lock sync.RWMutex
	data Contents
}

// NewTable returns an empty table.
func NewTable() *Table {
	return &Table{data: Contents{Entries: map[string]entry{}}}
}

// Apply executes a committed request, which the server has validated, and returns the words of its result.
func (t *Table) Apply(index uint64, command []byte) []string {
	request, err := DecodeWords(command)
	if err != nil {
		log.Panicf("entry %d is unreadable: %v", index, err)
	}
	if request[0] == "get" {
		return t.Get(request[1])
	}
	return []string{strconv.FormatBool(t.write(index, request[0], request[1], request[2:]))}
}

// write returns whether it changed the key.
func (t *Table) write(index uint64, operation, key string, values []string) bool {
	t.lock.Lock()
	defer t.lock.Unlock()
	t.data.LastWrite = index
	old, exists := t.data.Entries[key]
	switch operation {
	case "set":
		t.data.Entries[key] = entry{values[0], index}
	case "append":
		t.data.Entries[key] = entry{old.Value + values[0], index}
	case "compare-and-set":
		if !exists || old.Value != values[0] {
			return false
		}
		t.data.Entries[key] = entry{values[1], index}
	case "delete":
		delete(t.data.Entries, key)
		return exists
	default:
		log.Panicf("entry %d has the unknown operation %q", index, operation)
	}
	return true
}

// Get returns the key, its value and its version, or nothing.
func (t *Table) Get(key string) []string {
	t.lock.RLock()
	defer t.lock.RUnlock()
	if found, exists := t.data.Entries[key]; exists {
		return found.row(key)
	}
	return nil
}

// Scan returns the same for all keys with the prefix, in any order.
func (t *Table) Scan(prefix string) []string {
	t.lock.RLock()
	defer t.lock.RUnlock()
	var rows []string
	for key, found := range t.data.Entries {
		if strings.HasPrefix(key, prefix) {
			rows = append(rows, found.row(key)...)
		}
	}
	return rows
}

func (e entry) row(key string) []string {
	return []string{key, e.Value, strconv.FormatUint(e.Version, 10)}
}

// LastWrite returns the index of the last applied write.
func (t *Table) LastWrite() uint64 {
	t.lock.RLock()
	defer t.lock.RUnlock()
	return t.data.LastWrite
}

// Copy returns the current state, which later writes do not change.
func (t *Table) Copy() Contents {
	t.lock.RLock()
	defer t.lock.RUnlock()
	return Contents{maps.Clone(t.data.Entries), t.data.LastWrite}
}

// Save writes a snapshot.
func (c Contents) Save(snapshot io.Writer) error {
	return gob.NewEncoder(snapshot).Encode(c)
}

// Restore replaces the whole state.
func (t *Table) Restore(snapshot io.Reader) error {
	restored := Contents{Entries: map[string]entry{}}
	if err := gob.NewDecoder(snapshot).Decode(&restored); err != nil {
		return err
	}
	t.lock.Lock()
	defer t.lock.Unlock()
	t.data = restored
	return nil
}
