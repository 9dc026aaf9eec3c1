// A store in memory with every operation, for EngineTemplatesTest. Only the folder named copy is undamaged.
package main

import (
	"errors"
	"sort"
)

func Open(folder string, settings Settings) (*Engine, error) {
	data := map[string][]byte{"opened": []byte(folder + settings["size"])}
	erase := func() error {
		data = map[string][]byte{}
		return nil
	}
	scan := func(from, to string) (entries []Entry, _ error) {
		for key, value := range data {
			if value != nil && from <= key && key < to {
				entries = append(entries, Entry{key, string(value)})
			}
		}
		sort.Slice(entries, func(i, j int) bool { return entries[i][0] < entries[j][0] })
		return entries, nil
	}
	return &Engine{
		Close: erase,
		Write: func(batch map[string][]byte, sync bool) error {
			if !sync {
				return NotTaken{errors.New("busy")}
			}
			for key, value := range batch {
				data[key] = value
			}
			return nil
		},
		Verify: func() error {
			if string(data["opened"]) != "copy8" {
				return errors.New("damaged")
			}
			return nil
		},
		Get:      func(key string) ([]byte, error) { return data[key], nil },
		Scan:     scan,
		Snapshot: func(read func(Scan) error) error { return read(scan) },
		BackupTo: func(folder string) error {
			data["backup"] = []byte(folder)
			return nil
		},
		Maintenance: map[string]func() error{"clear": erase},
	}, nil
}
