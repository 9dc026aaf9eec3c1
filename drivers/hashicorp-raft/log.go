package main

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"
)

// lockTimeout limits the wait for a log that another process has open.
const lockTimeout = 2 * time.Second

// logStore keeps the entries, the term and the vote.
type logStore interface {
	raft.LogStore
	raft.StableStore
}

// openLog opens the log in the folder. A missing log is created and initialized first.
func openLog(folder string, initialize func(logStore) error) (logStore, error) {
	path := filepath.Join(folder, "raft.db")
	_, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		err = createLog(path, initialize)
	}
	if err != nil {
		return nil, err
	}
	// An earlier process may have been killed before its syncs, and this one acknowledges all that it finds.
	if err := errors.Join(syncPath(path), syncPath(filepath.Join(folder, "snapshots")), syncPath(folder)); err != nil {
		return nil, err
	}
	return openBolt(path)
}

// createLog works under another name, since neither Bolt's first write nor Raft's bootstrap is atomic.
func createLog(path string, initialize func(logStore) error) error {
	draft := path + ".new"
	if err := os.RemoveAll(draft); err != nil {
		return err
	}
	logs, err := openBolt(draft)
	if err != nil {
		return err
	}
	if err := errors.Join(initialize(logs), logs.Close()); err != nil {
		return err
	}
	return os.Rename(draft, path)
}

func openBolt(path string) (*raftboltdb.BoltStore, error) {
	return raftboltdb.New(raftboltdb.Options{Path: path, BoltOptions: &bbolt.Options{Timeout: lockTimeout}})
}

func syncPath(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(file.Sync(), file.Close())
}
