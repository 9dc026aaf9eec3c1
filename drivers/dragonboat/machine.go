package main

import (
	"io"

	"github.com/lni/dragonboat/v3/statemachine"

	"store"
)

// machine implements statemachine.IConcurrentStateMachine.
type machine struct {
	table *store.Table
}

func (m machine) Update(entries []statemachine.Entry) ([]statemachine.Entry, error) {
	for i, entry := range entries {
		entries[i].Result.Data = store.EncodeWords(m.table.Apply(entry.Index, entry.Cmd))
	}
	return entries, nil
}

func (m machine) Lookup(key any) (any, error) {
	return m.table.Get(key.(string)), nil
}

func (m machine) PrepareSnapshot() (any, error) {
	return m.table.Copy(), nil
}

func (machine) SaveSnapshot(copied any, to io.Writer, _ statemachine.ISnapshotFileCollection, _ <-chan struct{}) error {
	return copied.(store.Contents).Save(to)
}

func (m machine) RecoverFromSnapshot(from io.Reader, _ []statemachine.SnapshotFile, _ <-chan struct{}) error {
	return m.table.Restore(from)
}

func (machine) Close() error {
	return nil
}
