// Command dragonboat-store is a small key-value store on Dragonboat. ../Dragonboat.java is its driver.
package main

import (
	"errors"
	"flag"
	"log"
	"strconv"
	"strings"

	"github.com/lni/dragonboat/v3"
	"github.com/lni/dragonboat/v3/config"
	"github.com/lni/dragonboat/v3/statemachine"

	"store"
)

const (
	clusterID     = 1
	electionTicks = 10
)

type options struct {
	host   config.NodeHostConfig
	raft   config.Config
	listen string
	peers  map[uint64]string
}

func main() {
	log.SetFlags(log.LstdFlags | log.Lmicroseconds)
	if err := run(parseOptions()); err != nil {
		log.Fatal(err)
	}
}

func parseOptions() options {
	opts := options{
		host:  config.NodeHostConfig{Expert: singleGroupSettings()},
		raft:  config.Config{ClusterID: clusterID, ElectionRTT: electionTicks, HeartbeatRTT: 1, CheckQuorum: true},
		peers: map[uint64]string{},
	}
	flag.Uint64Var(&opts.raft.NodeID, "id", 0, "the id of this node")
	flag.StringVar(&opts.host.NodeHostDir, "data", "", "a folder for the log and snapshots")
	flag.StringVar(&opts.listen, "listen", "", "HOST:PORT for clients")
	flag.Func("peer", "ID=HOST:PORT, once for each node, including this one", opts.addPeer)
	flag.Uint64Var(&opts.host.RTTMillisecond, "tick-ms", 100, "the time between heartbeats")
	flag.Uint64Var(&opts.raft.SnapshotEntries, "snapshot-entries", 10_000, "entries per snapshot")
	flag.Uint64Var(&opts.raft.CompactionOverhead, "compaction-overhead", 5000, "entries kept after a snapshot")
	flag.Uint64Var(&opts.host.Expert.LogDB.KVWriteBufferSize, "write-buffer", 4<<20, "bytes in a memtable of the log")
	flag.Parse()
	opts.host.RaftAddress = opts.peers[opts.raft.NodeID]
	return opts
}

// singleGroupSettings replaces the defaults, which open 16 databases for thousands of groups.
func singleGroupSettings() config.ExpertConfig {
	logDB := config.GetTinyMemLogDBConfig()
	logDB.Shards = 1
	return config.ExpertConfig{
		LogDB:  logDB,
		Engine: config.EngineConfig{ExecShards: 1, CommitShards: 1, ApplyShards: 1, SnapshotShards: 2, CloseShards: 1},
	}
}

func (opts options) addPeer(peer string) error {
	name, address, found := strings.Cut(peer, "=")
	id, err := strconv.ParseUint(name, 10, 64)
	if !found || err != nil {
		return errors.New("expected ID=HOST:PORT")
	}
	opts.peers[id] = address
	return nil
}

func run(opts options) error {
	if opts.host.NodeHostDir == "" || opts.listen == "" || opts.host.RaftAddress == "" {
		return errors.New("--id, --data, --listen and a --peer with that id are required")
	}
	front := &server{table: store.NewTable()}
	opts.host.RaftEventListener = front
	host, err := dragonboat.NewNodeHost(opts.host)
	if err != nil {
		return err
	}
	defer host.Stop()
	front.host = host

	founders := opts.peers
	if host.HasNodeInfo(clusterID, opts.raft.NodeID) {
		founders = nil
	}
	create := func(_, _ uint64) statemachine.IConcurrentStateMachine { return machine{front.table} }
	if err := host.StartConcurrentCluster(founders, false, create, opts.raft); err != nil {
		return err
	}
	return front.service().ServeUntilStopped(opts.listen)
}
