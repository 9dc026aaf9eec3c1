// Command raft-store is a small key-value store on hashicorp/raft. ../HashicorpRaft.java is its driver.
package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/hashicorp/raft"

	"store"
)

const (
	pooledConnections = 3
	retainedSnapshots = 2
	// rpcTimeoutFactor is the timeout of a message between nodes, in election timeouts.
	rpcTimeoutFactor = 5
)

type options struct {
	raft      *raft.Config
	folder    string
	listen    string
	peers     addressBook
	bootstrap bool
	verifies  bool
}

func main() {
	log.SetFlags(log.LstdFlags | log.Lmicroseconds)
	if err := run(parseOptions()); err != nil {
		log.Fatal(err)
	}
}

func parseOptions() options {
	config := raft.DefaultConfig()
	opts := options{raft: config, peers: addressBook{}}
	flag.StringVar((*string)(&config.LocalID), "id", "", "the id of this node")
	flag.StringVar(&opts.folder, "data", "", "an existing folder for the log and snapshots")
	flag.StringVar(&opts.listen, "listen", "", "HOST:PORT for clients")
	flag.Func("peer", "ID=HOST:PORT, once for each node, including this one", opts.peers.add)
	flag.BoolVar(&opts.bootstrap, "bootstrap", false, "found a cluster of the peers, unless the folder has a log")
	flag.BoolVar(&opts.verifies, "verify-reads", false, "confirm a read by VerifyLeader, and not through the log")
	flag.DurationVar(&config.ElectionTimeout, "election-timeout", 200*time.Millisecond, "silence before an election")
	flag.Uint64Var(&config.SnapshotThreshold, "snapshot-threshold", config.SnapshotThreshold, "entries per snapshot")
	flag.Uint64Var(&config.TrailingLogs, "trailing-logs", config.TrailingLogs, "entries kept after a snapshot")
	flag.IntVar(&config.MaxAppendEntries, "max-append-entries", config.MaxAppendEntries, "entries per message")
	preVote := flag.Bool("pre-vote", true, "ask the peers before starting an election")
	flag.Parse()

	config.PreVoteDisabled = !*preVote
	config.HeartbeatTimeout = config.ElectionTimeout
	config.LeaderLeaseTimeout = config.ElectionTimeout
	config.SnapshotInterval = config.ElectionTimeout
	config.ShutdownOnRemove = false // a node may be added again
	config.LogLevel = "info"
	return opts
}

// run serves until the process is asked to end. Acknowledged writes are on disk, so nothing needs closing.
func run(opts options) error {
	if opts.folder == "" || opts.listen == "" || opts.peers[opts.raft.LocalID] == "" {
		return errors.New("--id, --data, --listen and a --peer with that id are required")
	}
	table := store.NewTable()
	node, err := startRaft(opts, &machine{table: table})
	if err != nil {
		return err
	}
	front := &server{id: opts.raft.LocalID, raft: node, table: table, verifiesReads: opts.verifies}
	return front.service().ServeUntilStopped(opts.listen)
}

func startRaft(opts options, state *machine) (*raft.Raft, error) {
	transport, err := raft.NewTCPTransportWithConfig(opts.peers[opts.raft.LocalID], nil, &raft.NetworkTransportConfig{
		ServerAddressProvider: opts.peers,
		MaxPool:               pooledConnections,
		Timeout:               rpcTimeoutFactor * opts.raft.ElectionTimeout,
	})
	if err != nil {
		return nil, err
	}
	snapshots, err := raft.NewFileSnapshotStore(opts.folder, retainedSnapshots, os.Stderr)
	if err != nil {
		return nil, err
	}
	logs, err := openLog(opts.folder, func(empty logStore) error {
		if !opts.bootstrap {
			return nil
		}
		return raft.BootstrapCluster(opts.raft, empty, empty, snapshots, transport, opts.peers.configuration())
	})
	if err != nil {
		return nil, fmt.Errorf("cannot open the log in %s: %w", opts.folder, err)
	}
	return raft.NewRaft(opts.raft, state, logs, logs, snapshots, transport)
}
