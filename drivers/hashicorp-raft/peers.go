package main

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/raft"
)

// addressBook has the addresses at which this node reaches its peers. Behind proxies they differ from node to node,
// so they take precedence over those in the replicated configuration.
type addressBook map[raft.ServerID]string

func (book addressBook) add(peer string) error {
	id, address, found := strings.Cut(peer, "=")
	if !found {
		return errors.New("expected ID=HOST:PORT")
	}
	book[raft.ServerID(id)] = address
	return nil
}

// ServerAddr implements raft.ServerAddressProvider.
func (book addressBook) ServerAddr(id raft.ServerID) (raft.ServerAddress, error) {
	address, found := book[id]
	if !found {
		return "", errors.New("no --peer has this id")
	}
	return raft.ServerAddress(address), nil
}

// configuration makes every peer a voter.
func (book addressBook) configuration() raft.Configuration {
	var voters []raft.Server
	for _, id := range slices.Sorted(maps.Keys(book)) {
		voters = append(voters, raft.Server{Suffrage: raft.Voter, ID: id, Address: raft.ServerAddress(book[id])})
	}
	return raft.Configuration{Servers: voters}
}
