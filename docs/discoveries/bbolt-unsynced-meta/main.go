//go:build linux

// Shows on a real ext4 that a kill during a commit, and a power loss during the next one, corrupt a bbolt database.
//
// It needs Linux, root and strace. The exit code is 1 for the bug, 0 if it is not shown, and 2 for a set-up error.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"

	bolt "go.etcd.io/bbolt"
)

const (
	keys       = 1000
	valueBytes = 100

	// Linux may cache the meta pages and their neighbours as one unit, so the write-back starts well after them.
	unwrittenBytes = 64 << 10

	// A commit syncs the data pages, and then the meta page.
	dataSync = 1
	metaSync = 2

	writeAndWait = 7 // all flags of sync_file_range
)

var bucket = []byte("bucket")

// strace follows only the first thread, so the commits must run on it.
func init() { runtime.LockOSThread() }

func main() {
	var bug bool
	var err error
	switch {
	case len(os.Args) == 4 && os.Args[1] == "commit":
		err = commit(os.Args[2], os.Args[3])
	case len(os.Args) == 3 && os.Args[1] == "read":
		err = read(os.Args[2])
	default:
		bug, err = showsBug()
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "no result:", err)
		os.Exit(2)
	}
	if bug {
		os.Exit(1)
	}
}

func showsBug() (bool, error) {
	ok, err := survives(true)
	if err != nil {
		return false, err
	}
	if !ok {
		return false, errors.New("the control failed")
	}
	ok, err = survives(false)
	return !ok, err
}

func survives(syncAfterKill bool) (bool, error) {
	folder, err := os.MkdirTemp("", "bbolt-unsynced-meta")
	if err != nil {
		return false, err
	}
	defer os.RemoveAll(folder)
	live, crashed := filepath.Join(folder, "live"), filepath.Join(folder, "crashed")
	if err := run("mkfs.ext4", "-q", "-b", "4096", live, "64M"); err != nil {
		return false, err
	}
	err = mounted(live, func(db string) error {
		if err := killTwoCommits(db, syncAfterKill); err != nil {
			return err
		}
		return run("cp", live, crashed)
	})
	if err != nil {
		return false, err
	}
	var result string
	err = mounted(crashed, func(db string) error {
		// A damaged database can crash its reader, so a child reads it.
		output, err := exec.Command(self(), "read", db).CombinedOutput()
		result, _, _ = strings.Cut(string(output), "\n")
		if result != "" {
			return nil
		}
		return fmt.Errorf("the reader printed nothing: %v", err)
	})
	if err != nil {
		return false, err
	}
	fmt.Printf("file synced after the kill %v: %s\n", syncAfterKill, result)
	// The third commit never wrote its meta page, so only the first two may be seen.
	return result == summary(map[string]int{"A": keys}) || result == summary(map[string]int{"B": keys}), nil
}

func killTwoCommits(db string, syncAfterKill bool) error {
	if err := commit(db, "A"); err != nil {
		return err
	}
	if err := run("sync", "-f", db); err != nil {
		return err
	}
	if err := commitUntil(metaSync, db, "B"); err != nil {
		return err
	}
	if syncAfterKill {
		if err := run("sync", db); err != nil {
			return err
		}
	}
	// This kill only stops the process at the moment of the power loss.
	if err := commitUntil(dataSync, db, "C"); err != nil {
		return err
	}
	return writeBackDataPages(db)
}

// commit sets all keys to the letter, in one transaction with default options.
func commit(path, letter string) error {
	db, err := bolt.Open(path, 0o600, nil)
	if err != nil {
		return err
	}
	defer db.Close()
	return db.Update(func(tx *bolt.Tx) error {
		b, err := tx.CreateBucketIfNotExists(bucket)
		for key := 0; key < keys && err == nil; key++ {
			err = b.Put(fmt.Appendf(nil, "%04d", key), bytes.Repeat([]byte(letter), valueBytes))
		}
		return err
	})
}

// commitUntil commits in a child, which is killed before the given sync takes effect.
func commitUntil(sync int, path, letter string) error {
	kill := fmt.Sprintf("inject=fdatasync:signal=KILL:when=%d", sync)
	err := run("strace", "-o", os.DevNull, "-e", kill, self(), "commit", path, letter)
	var exit *exec.ExitError
	if errors.As(err, &exit) && exit.Sys().(syscall.WaitStatus).Signal() == syscall.SIGKILL {
		return nil
	}
	return fmt.Errorf("the writer was not killed: %v", err)
}

// writeBackDataPages changes no byte. The kernel and the disk may write unsynced blocks in any order.
func writeBackDataPages(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	return syscall.SyncFileRange(int(file.Fd()), unwrittenBytes, 0, writeAndWait)
}

// read prints how many values have each letter.
func read(path string) error {
	db, err := bolt.Open(path, 0o600, nil)
	if err != nil {
		return err
	}
	defer db.Close()
	return db.View(func(tx *bolt.Tx) error {
		b := tx.Bucket(bucket)
		if b == nil {
			fmt.Println("the bucket is gone")
			return nil
		}
		letters := map[string]int{}
		err := b.ForEach(func(_, value []byte) error {
			letters[string(value[:min(1, len(value))])]++
			return nil
		})
		fmt.Println(summary(letters))
		return err
	})
}

func summary(letters map[string]int) string {
	return "values " + strings.TrimPrefix(fmt.Sprint(letters), "map")
}

// mounted gives use the path of the database in an image. A copy of the image lacks what is only in its page cache.
func mounted(image string, use func(db string) error) (err error) {
	root := image + ".d"
	if err := os.Mkdir(root, 0o700); err != nil {
		return err
	}
	if err := run("mount", "-o", "loop", image, root); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, run("umount", root)) }()
	return use(filepath.Join(root, "db"))
}

func self() string {
	return fmt.Sprintf("/proc/%d/exe", os.Getpid())
}

func run(name string, args ...string) error {
	if output, err := exec.Command(name, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", name, err, output)
	}
	return nil
}
