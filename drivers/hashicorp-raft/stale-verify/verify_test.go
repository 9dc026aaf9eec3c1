// Package staleverify shows that VerifyLeader succeeds on a leader whose successor has already committed an entry.
package staleverify

import (
	"io"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// settle lets a goroutine of the library take its next step. It is far below the leader's lease.
const settle = 50 * time.Millisecond

func TestAnswerArrivesDuringTheCall(t *testing.T) {
	old, deliver := deposedLeader(t)
	verified := old.VerifyLeader()
	time.Sleep(settle)
	deliver()
	if verified.Error() == nil {
		t.Fatal("VerifyLeader succeeded, although a later leader had committed an entry before the call")
	}
}

func TestControlAnswerArrivesBeforeTheCall(t *testing.T) {
	old, deliver := deposedLeader(t)
	deliver()
	time.Sleep(settle)
	if old.VerifyLeader().Error() == nil {
		t.Fatal("VerifyLeader succeeded without any answer")
	}
}

// deposedLeader returns a leader that was cut off while its disk stalled, and a function that delivers a late answer.
func deposedLeader(t *testing.T) (*node, func()) {
	old, others := awaitLeader(t, startCluster(t))
	must(t, old.Apply([]byte("old"), 0).Error())

	old.network.delays.Store(true)
	for _, other := range others {
		<-old.network.links[other.id].delayed
	}
	old.network.DisconnectAll()
	for _, other := range others {
		other.network.Disconnect(old.network.LocalAddr())
	}
	old.disk.stall.Lock()
	old.Apply([]byte("stalled"), 0)

	successor, _ := awaitLeader(t, others)
	must(t, successor.Apply([]byte("new"), 0).Error())

	// The first late answer renews the lease.
	close(old.network.links[others[0].id].arrival)
	time.Sleep(settle)
	old.disk.stall.Unlock()
	return old, func() { close(old.network.links[others[1].id].arrival) }
}

type node struct {
	*raft.Raft
	id      raft.ServerID
	network *slowNetwork
	disk    *slowDisk
}

func startCluster(t *testing.T) []*node {
	var nodes []*node
	var members raft.Configuration
	for _, id := range []raft.ServerID{"a", "b", "c"} {
		address, transport := raft.NewInmemTransport(raft.ServerAddress(id))
		members.Servers = append(members.Servers, raft.Server{ID: id, Address: address})
		network := &slowNetwork{InmemTransport: transport, links: map[raft.ServerID]link{}}
		nodes = append(nodes, &node{id: id, network: network, disk: &slowDisk{InmemStore: raft.NewInmemStore()}})
	}
	for _, n := range nodes {
		for _, peer := range nodes {
			n.network.Connect(peer.network.LocalAddr(), peer.network.InmemTransport)
			n.network.links[peer.id] = link{delayed: make(chan struct{}, 2), arrival: make(chan struct{})}
		}
		config := raft.DefaultConfig()
		config.LocalID = n.id
		config.LogOutput = io.Discard
		snapshots := raft.NewInmemSnapshotStore()
		must(t, raft.BootstrapCluster(config, n.disk, n.disk, snapshots, n.network, members))
		var err error
		n.Raft, err = raft.NewRaft(config, &raft.MockFSM{}, n.disk, n.disk, snapshots, n.network)
		must(t, err)
		t.Cleanup(func() { n.Shutdown() })
	}
	return nodes
}

func awaitLeader(t *testing.T, nodes []*node) (leader *node, others []*node) {
	for end := time.Now().Add(time.Minute); time.Now().Before(end); time.Sleep(settle) {
		for i, n := range nodes {
			if n.State() == raft.Leader {
				return n, append(nodes[:i:i], nodes[i+1:]...)
			}
		}
	}
	t.Fatal("no leader was elected")
	return nil, nil
}

// link holds back the answers of one peer.
type link struct{ delayed, arrival chan struct{} }

// slowNetwork delays the answers to requests that have been served. It changes none.
type slowNetwork struct {
	*raft.InmemTransport
	delays atomic.Bool
	links  map[raft.ServerID]link
}

func (n *slowNetwork) AppendEntries(
	id raft.ServerID, target raft.ServerAddress, request *raft.AppendEntriesRequest, answer *raft.AppendEntriesResponse,
) error {
	err := n.InmemTransport.AppendEntries(id, target, request, answer)
	if err == nil && n.delays.Load() {
		n.links[id].delayed <- struct{}{}
		<-n.links[id].arrival
	}
	return err
}

func (*slowNetwork) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

type slowDisk struct {
	*raft.InmemStore
	stall sync.Mutex
}

func (d *slowDisk) StoreLogs(logs []*raft.Log) error {
	d.stall.Lock()
	defer d.stall.Unlock()
	return d.InmemStore.StoreLogs(logs)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
