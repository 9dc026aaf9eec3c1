// Shows that a checkpoint can have a write, and lack an ingestion that had returned before that write began.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/objstorage/objstorageprovider"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"
)

const attempts = 300

func main() {
	if showsBug() {
		os.Exit(1)
	}
}

func showsBug() bool {
	folder, err := os.MkdirTemp("", "pebble")
	check(err)
	defer os.RemoveAll(folder)
	db, err := pebble.Open(filepath.Join(folder, "db"), nil)
	check(err)
	defer db.Close()

	for attempt := 1; attempt <= attempts; attempt++ {
		first, second := fmt.Sprint("first-", attempt), fmt.Sprint("second-", attempt)
		table, checkpoint := filepath.Join(folder, "table.sst"), filepath.Join(folder, "checkpoint")
		writeTable(db, table, first)
		done := make(chan error)
		go func() { done <- db.Checkpoint(checkpoint, pebble.WithFlushedWAL()) }()
		check(db.Ingest(context.Background(), []string{table}))
		check(db.Set([]byte(second), nil, pebble.Sync))
		check(<-done)
		if has(checkpoint, second) && !has(checkpoint, first) {
			fmt.Printf("checkpoint %d has the later write, and lacks the earlier ingestion\n", attempt)
			return true
		}
		check(os.RemoveAll(checkpoint))
	}
	fmt.Println("all checkpoints were consistent")
	return false
}

func writeTable(db *pebble.DB, path, key string) {
	file, err := vfs.Default.Create(path, vfs.WriteCategoryUnspecified)
	check(err)
	options := sstable.WriterOptions{TableFormat: db.TableFormat()}
	table := sstable.NewWriter(objstorageprovider.NewFileWritable(file), options)
	check(table.Set([]byte(key), nil))
	check(table.Close())
}

func has(folder, key string) bool {
	db, err := pebble.Open(folder, nil)
	check(err)
	defer db.Close()
	_, closer, err := db.Get([]byte(key))
	if errors.Is(err, pebble.ErrNotFound) {
		return false
	}
	check(err)
	check(closer.Close())
	return true
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
