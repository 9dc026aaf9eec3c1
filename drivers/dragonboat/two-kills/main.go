// Command two-kills shows that a Dragonboat node no longer starts if it is killed again during its recovery.
// It exits with 1 for the bug, and with 2 for a set-up error. The argument "control" lets that recovery finish.
package main

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/lni/dragonboat/v3"
	"github.com/lni/dragonboat/v3/config"
	"github.com/lni/dragonboat/v3/statemachine"
)

// attempts allows for a second kill that comes too late.
const attempts = 5

func main() {
	if len(os.Args) == 4 {
		if err := runNode(os.Args[1], os.Args[2], os.Args[3]); err != nil {
			fmt.Print(err)
			os.Exit(1)
		}
		return
	}
	for range attempts {
		found, err := showsBug(slices.Contains(os.Args, "control"))
		if err != nil {
			fmt.Fprintln(os.Stderr, "no result:", err)
			os.Exit(2)
		}
		if found {
			os.Exit(1)
		}
	}
}

func showsBug(isControl bool) (bool, error) {
	folder, err := os.MkdirTemp("", "two-kills")
	if err != nil {
		return false, err
	}
	defer os.RemoveAll(folder)
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return false, err
	}
	free.Close()
	run := func(step string) (string, error) {
		output, err := exec.Command(os.Args[0], step, folder, free.Addr().String()).Output()
		return string(output), err
	}

	second := "kill-in-recovery"
	if isControl {
		second = "kill-after-recovery"
	}
	for _, step := range []string{"kill-after-writes", second} {
		if output, err := run(step); err == nil || err.Error() != "signal: killed" {
			return false, fmt.Errorf("%s ended with %v: %s", step, err, output)
		}
	}
	for range 2 {
		output, err := run("start")
		if err == nil {
			fmt.Println("the node starts")
			return false, nil
		}
		if !strings.Contains(output, "replaying WAL") {
			return false, fmt.Errorf("%w: %s", err, output)
		}
		fmt.Println("the start fails:", output)
	}
	return true, nil
}

func runNode(step, folder, address string) error {
	settings := config.NodeHostConfig{NodeHostDir: folder, RaftAddress: address, RTTMillisecond: 10}
	settings.Expert.LogDB = config.GetTinyMemLogDBConfig() // the default reuses a WAL only after hundreds of MiB
	if step == "kill-in-recovery" {
		if err := killAtNewWAL(folder); err != nil {
			return err
		}
	}
	host, err := dragonboat.NewNodeHost(settings)
	if err != nil || step == "start" {
		return err
	}
	if step == "kill-after-writes" {
		if err := write(host); err != nil {
			return err
		}
	}
	return kill()
}

// write fills several memtables, so that Pebble writes into a reused WAL.
func write(host *dragonboat.NodeHost) error {
	create := func(_, _ uint64) statemachine.IStateMachine { return stateless{} }
	member := config.Config{ClusterID: 1, NodeID: 1, ElectionRTT: 10, HeartbeatRTT: 1}
	if err := host.StartCluster(map[uint64]string{1: host.RaftAddress()}, false, create, member); err != nil {
		return err
	}
	limited, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	for written := 0; written < 500; {
		entry := []byte(strings.Repeat("x", 100_000+written))
		switch _, err := host.SyncPropose(limited, host.GetNoOPSession(1), entry); err {
		case nil:
			written++
		case dragonboat.ErrClusterNotReady, dragonboat.ErrSystemBusy:
			time.Sleep(10 * time.Millisecond)
		default:
			return err
		}
	}
	return nil
}

func kill() error {
	return syscall.Kill(os.Getpid(), syscall.SIGKILL)
}

// killAtNewWAL watches shard 1, which has the log of cluster 1.
func killAtNewWAL(folder string) error {
	shards, _ := filepath.Glob(folder + "/*/*/logdb-1")
	if len(shards) != 1 {
		return fmt.Errorf("found no log in %s", folder)
	}
	watch, err := syscall.InotifyInit()
	if err != nil {
		return err
	}
	go func() {
		events := make([]byte, 4096)
		for {
			if size, _ := syscall.Read(watch, events); size > 0 && strings.Contains(string(events[:size]), ".log") {
				_ = kill()
			}
		}
	}()
	_, err = syscall.InotifyAddWatch(watch, shards[0], syscall.IN_CREATE)
	return err
}

// stateless is enough, since the bug is in the log.
type stateless struct{}

func (stateless) Update([]byte) (statemachine.Result, error) { return statemachine.Result{}, nil }

func (stateless) Lookup(any) (any, error) { return nil, nil }

func (stateless) SaveSnapshot(io.Writer, statemachine.ISnapshotFileCollection, <-chan struct{}) error {
	return nil
}

func (stateless) RecoverFromSnapshot(io.Reader, []statemachine.SnapshotFile, <-chan struct{}) error {
	return nil
}

func (stateless) Close() error { return nil }
