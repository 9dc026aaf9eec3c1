// Command early-message shows that a starting Dragonboat node panics if a peer's message arrives too early.
// It exits with 1 for the bug, and with 2 for a set-up error. The argument "control" leaves out the slow scrape.
package main

import (
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lni/dragonboat/v3"
	"github.com/lni/dragonboat/v3/config"
	"github.com/lni/dragonboat/v3/statemachine"
)

const (
	folderVariable = "EARLY_MESSAGE_FOLDER"
	scrapeTime     = 5 * time.Second
)

func main() {
	if folder := os.Getenv(folderVariable); folder != "" {
		exitOnError(startNodes(folder, slices.Contains(os.Args, "control")))
		return
	}
	folder, err := os.MkdirTemp("", "early-message")
	exitOnError(err)
	nodes := exec.Command(os.Args[0], os.Args[1:]...)
	nodes.Env = append(os.Environ(), folderVariable+"="+folder)
	output, err := nodes.CombinedOutput()
	os.RemoveAll(folder)
	if _, trace, _ := strings.Cut(string(output), "panic: "); strings.Contains(trace, "receivedMessages") {
		fmt.Print("panic: ", trace)
		os.Exit(1)
	}
	if err != nil {
		exitOnError(fmt.Errorf("%w: %s", err, output))
	}
	fmt.Println("the node has started, and knows a leader")
}

func exitOnError(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "no result:", err)
		os.Exit(2)
	}
}

// startNodes starts node 2 while node 1 asks it for votes.
func startNodes(folder string, isControl bool) error {
	members := map[uint64]string{1: freeAddress(), 2: freeAddress()}
	start(folder, 1, members)
	if !isControl {
		client := &slowClient{begun: make(chan struct{})}
		go dragonboat.WriteHealthMetrics(client)
		<-client.begun
	}
	second := start(folder, 2, members)
	for range 300 {
		if _, isKnown, _ := second.GetLeaderID(1); isKnown {
			return nil
		}
		time.Sleep(100 * time.Millisecond)
	}
	return errors.New("no leader")
}

func start(folder string, id uint64, members map[uint64]string) *dragonboat.NodeHost {
	host, err := dragonboat.NewNodeHost(config.NodeHostConfig{
		NodeHostDir:    filepath.Join(folder, fmt.Sprint(id)),
		RaftAddress:    members[id],
		RTTMillisecond: 10,
		Expert:         config.ExpertConfig{LogDB: config.GetTinyMemLogDBConfig()},
	})
	exitOnError(err)
	// Nothing is proposed, read or saved, so no method of the state machine runs.
	create := func(_, _ uint64) statemachine.IStateMachine { return struct{ statemachine.IStateMachine }{} }
	member := config.Config{ClusterID: 1, NodeID: id, ElectionRTT: 10, HeartbeatRTT: 1}
	exitOnError(host.StartCluster(members, false, create, member))
	return host
}

func freeAddress() string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	exitOnError(err)
	defer listener.Close()
	return listener.Addr().String()
}

// slowClient reads the metrics slowly. Their registry stays locked meanwhile, which widens the race.
type slowClient struct {
	begun chan struct{}
	once  sync.Once
}

func (c *slowClient) Write(text []byte) (int, error) {
	c.once.Do(func() {
		close(c.begun)
		time.Sleep(scrapeTime)
	})
	return len(text), nil
}
