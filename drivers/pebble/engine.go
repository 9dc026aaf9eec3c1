// Hosts Pebble. The documentation of Batch, WriteOptions, NewIter and NewSnapshot promises atomic batches, durable
// synced writes and point-in-time views. All batches go through one log, so a crash loses only the latest ones.
package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/bloom"
	"github.com/cockroachdb/pebble/v2/objstorage/objstorageprovider"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/wal"
)

type store struct {
	db       *pebble.DB
	options  *pebble.Options
	folder   string
	settings Settings
}

// Open creates or recovers a Pebble store.
func Open(folder string, settings Settings) (*Engine, error) {
	options := drawnOptions(folder, settings)
	db, err := pebble.Open(filepath.Join(folder, "db"), options)
	if err != nil {
		return nil, err
	}
	s := &store{db, options, folder, settings}
	return &Engine{
		Close:    db.Close,
		Write:    s.write,
		Get:      s.get,
		Scan:     s.scanner(db),
		Snapshot: s.snapshot,
		Verify:   func() error { return db.CheckLevels(nil) },
		BackupTo: s.checkpoint,
		Maintenance: map[string]func() error{
			"flush":    db.Flush,
			"compact":  func() error { return db.Compact(context.Background(), []byte{0}, []byte{0xff}, true) },
			"sync-wal": func() error { return db.LogData(nil, pebble.Sync) },
		},
	}, nil
}

func drawnOptions(folder string, settings Settings) *pebble.Options {
	tableSize := int64(settings.Int("table-kb")) << 10
	options := &pebble.Options{
		CacheSize:                  int64(settings.Int("cache-kb")) << 10,
		MemTableSize:               uint64(settings.Int("memtable-kb")) << 10,
		MaxManifestFileSize:        int64(settings.Int("manifest-kb")) << 10,
		L0CompactionThreshold:      settings.Int("level-zero-tables"),
		LBaseMaxBytes:              2 * tableSize,
		CompactionConcurrencyRange: func() (int, int) { return 1, 3 },
	}
	options.TargetFileSizes[0] = tableSize
	options.Levels[0].FilterPolicy = bloom.FilterPolicy(10)
	options.Experimental.IngestSplit = func() bool { return true }
	if settings["format"] != "default" {
		options.FormatMajorVersion = pebble.FormatNewest
	}
	if settings["format"] == "newest-with-blobs" {
		options.Experimental.ValueSeparationPolicy = func() pebble.ValueSeparationPolicy {
			return pebble.ValueSeparationPolicy{
				Enabled: true, MinimumSize: 32, MaxBlobReferenceDepth: 5, TargetGarbageRatio: 0.1,
			}
		}
	}
	if settings["wal-failover"] == "true" {
		options.WALFailover = &pebble.WALFailoverOptions{
			Secondary: wal.Dir{FS: vfs.Default, Dirname: filepath.Join(folder, "secondary")},
			FailoverOptions: wal.FailoverOptions{
				PrimaryDirProbeInterval:            100 * time.Millisecond,
				HealthyInterval:                    300 * time.Millisecond,
				UnhealthySamplingInterval:          5 * time.Millisecond,
				UnhealthyOperationLatencyThreshold: func() (time.Duration, bool) { return 10 * time.Millisecond, true },
			},
		}
	}
	options.EnsureDefaults()
	return options
}

func (s *store) write(changes map[string][]byte, sync bool) (err error) {
	if sync && s.settings["ingest"] == "true" && len(changes) > 1 {
		return s.ingest(changes)
	}
	batch := s.db.NewBatch()
	defer batch.Close()
	for key, value := range changes {
		switch {
		case value != nil:
			err = batch.Set([]byte(key), value, nil)
		case s.settings["delete-by"] == "range":
			err = batch.DeleteRange([]byte(key), []byte(key+"\x00"), nil)
		default:
			err = batch.Delete([]byte(key), nil)
		}
		if err != nil {
			return err
		}
	}
	return batch.Commit(&pebble.WriteOptions{Sync: sync})
}

// ingest writes the changes as a table, which DB.Ingest documents as equivalent to a batch.
func (s *store) ingest(changes map[string][]byte) error {
	keys := slices.Sorted(maps.Keys(changes))
	path := filepath.Join(s.folder, fmt.Sprintf("ingest-%s-%d.sst", keys[0], time.Now().UnixNano()))
	file, err := vfs.Default.Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	table := sstable.NewWriter(objstorageprovider.NewFileWritable(file), s.options.MakeWriterOptions(0, s.db.TableFormat()))
	for _, key := range keys {
		if value := changes[key]; value != nil {
			err = errors.Join(err, table.Set([]byte(key), value))
		} else {
			err = errors.Join(err, table.Delete([]byte(key)))
		}
	}
	// An ingestion may bypass the log, so the earlier writes need a sync of their own.
	if err := errors.Join(err, table.Close(), s.db.LogData(nil, pebble.Sync)); err != nil {
		return err
	}
	return s.db.Ingest(context.Background(), []string{path})
}

func (s *store) get(key string) ([]byte, error) {
	value, closer, err := s.db.Get([]byte(key))
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	defer closer.Close()
	return append([]byte{}, value...), nil
}

func (s *store) snapshot(read func(Scan) error) error {
	var view pebble.Reader
	if s.settings["snapshot"] == "file-only" {
		view = s.db.NewEventuallyFileOnlySnapshot([]pebble.KeyRange{{Start: []byte{0}, End: []byte{0xff}}})
	} else {
		view = s.db.NewSnapshot()
	}
	return errors.Join(read(s.scanner(view)), view.Close())
}

// checkpoint has all committed writes, as WithFlushedWAL promises.
func (s *store) checkpoint(folder string) error {
	return s.db.Checkpoint(filepath.Join(folder, "db"), pebble.WithFlushedWAL())
}

func (s *store) scanner(reader pebble.Reader) Scan {
	return func(from, to string) ([]Entry, error) {
		iterator, err := reader.NewIter(&pebble.IterOptions{LowerBound: []byte(from), UpperBound: []byte(to)})
		if err != nil {
			return nil, err
		}
		var entries []Entry
		backward := s.settings["scan-backward"] == "true"
		start, step := iterator.First, iterator.Next
		if backward {
			start, step = iterator.Last, iterator.Prev
		}
		for valid := start(); valid; valid = step() {
			value, err := iterator.ValueAndErr()
			if err != nil {
				return nil, errors.Join(err, iterator.Close())
			}
			entries = append(entries, Entry{string(iterator.Key()), string(value)})
		}
		if backward {
			slices.Reverse(entries)
		}
		return entries, iterator.Close()
	}
}
