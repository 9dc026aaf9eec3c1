// A leader stops while it sends a snapshot, and the two other nodes elect no successor.
// The exit code is 1 for the bug, and 2 for a failure of the set-up or of the control.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"syscall"
	"time"

	"github.com/hashicorp/raft"
)

const (
	snapshotBytes    = 4 << 20
	transportTimeout = time.Second
	electionLimit    = time.Minute
	poll             = 20 * time.Millisecond
)

func main() {
	if len(os.Args) > 1 {
		lead(os.Args[1:])
		return
	}
	if !failsOver("killed", syscall.SIGKILL) {
		must(errors.New("the control elected no leader"))
	}
	if !failsOver("paused", syscall.SIGSTOP) {
		os.Exit(1)
	}
}

// failsOver runs the leader as a child process, and signals it in the middle of a snapshot for the third node.
func failsOver(fault string, signal syscall.Signal) bool {
	addresses := freeAddresses(3)
	leader := exec.Command(os.Args[0], addresses...)
	leader.Stderr = os.Stderr
	leader.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	output, err := leader.StdoutPipe()
	must(err)
	must(leader.Start())
	defer leader.Process.Kill()
	lines := bufio.NewScanner(output)

	second := start(addresses, 1, raft.DefaultConfig(), raft.NewInmemSnapshotStore())
	expect(lines, "compacted")
	third := start(addresses, 2, raft.DefaultConfig(), raft.NewInmemSnapshotStore())
	expect(lines, "half sent")
	must(leader.Process.Signal(signal))

	began := time.Now()
	elected := await(func() bool { return second.State() == raft.Leader || third.State() == raft.Leader })
	fmt.Printf("leader %s: a successor after %v: %v\n", fault, time.Since(began).Round(time.Second), elected)
	return elected
}

// lead wins the first election by a shorter timeout, and drops the entries that the third node lacks.
func lead(addresses []string) {
	config := raft.DefaultConfig()
	config.HeartbeatTimeout = 200 * time.Millisecond
	config.LeaderLeaseTimeout = config.HeartbeatTimeout
	config.TrailingLogs = 2
	node := start(addresses, 0, config, slowSnapshots{raft.NewInmemSnapshotStore()})
	await(func() bool { return node.State() == raft.Leader })
	for range 10 {
		must(node.Apply([]byte("entry"), 0).Error())
	}
	must(node.Snapshot().Error())
	fmt.Println("compacted")
	time.Sleep(electionLimit)
}

func start(addresses []string, index int, config *raft.Config, snapshots raft.SnapshotStore) *raft.Raft {
	config.LocalID = raft.ServerID(addresses[index])
	config.LogOutput = io.Discard
	transport, err := raft.NewTCPTransport(addresses[index], nil, 3, transportTimeout, io.Discard)
	must(err)
	var members raft.Configuration
	for _, address := range addresses {
		member := raft.Server{ID: raft.ServerID(address), Address: raft.ServerAddress(address)}
		members.Servers = append(members.Servers, member)
	}
	store := raft.NewInmemStore()
	must(raft.BootstrapCluster(config, store, store, snapshots, transport, members))
	node, err := raft.NewRaft(config, zeros{}, store, store, snapshots, transport)
	must(err)
	return node
}

// slowSnapshots reports the middle of a transfer, and waits there for a second, so that the signal arrives in time.
type slowSnapshots struct{ raft.SnapshotStore }

func (store slowSnapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	meta, content, err := store.SnapshotStore.Open(id)
	if err != nil {
		return nil, nil, err
	}
	return meta, io.NopCloser(io.MultiReader(io.LimitReader(content, snapshotBytes/2), middle{}, content)), nil
}

type middle struct{}

func (middle) Read([]byte) (int, error) {
	fmt.Println("half sent")
	time.Sleep(time.Second)
	return 0, io.EOF
}

// zeros is a state machine whose state never changes, and its own snapshot.
type zeros struct{}

func (zeros) Apply(*raft.Log) any                 { return nil }
func (zeros) Snapshot() (raft.FSMSnapshot, error) { return zeros{}, nil }
func (zeros) Restore(io.ReadCloser) error         { return nil }
func (zeros) Release()                            {}

func (zeros) Persist(sink raft.SnapshotSink) error {
	_, err := sink.Write(make([]byte, snapshotBytes))
	return errors.Join(err, sink.Close())
}

func freeAddresses(count int) []string {
	var addresses []string
	for range count {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		must(err)
		defer listener.Close()
		addresses = append(addresses, listener.Addr().String())
	}
	return addresses
}

func await(condition func() bool) bool {
	for end := time.Now().Add(electionLimit); time.Now().Before(end); time.Sleep(poll) {
		if condition() {
			return true
		}
	}
	return false
}

func expect(lines *bufio.Scanner, wanted string) {
	if !lines.Scan() || lines.Text() != wanted {
		must(fmt.Errorf("the leader did not print %q", wanted))
	}
}

func must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
}
