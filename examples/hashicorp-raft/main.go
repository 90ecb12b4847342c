// A key-value store on hashicorp/raft 1.7.3, which is not changed.
//
// It speaks Maelstrom's protocol: a line of JSON on standard input or output is a message. The log goes to standard error.
package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"log"
	"os"
	"strconv"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// The library's default is 2. With more, late answers of one follower keep a leader in office, which issue 695 needs.
const maxRPCsInFlight = 130

func main() {
	inOrder := flag.Bool("heartbeats-in-order", false, "handle heartbeats like all other requests, which avoids issue 695")
	noPreVote := flag.Bool("no-pre-vote", false, "turn pre-votes off, which avoids the outage of stale-leader.yaml")
	flag.Parse()

	mail := &mailbox{in: json.NewDecoder(os.Stdin), out: json.NewEncoder(os.Stdout)}
	first := mail.receive()
	mail.name = first.Body.NodeID

	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(mail.name)
	config.PreVoteDisabled = *noPreVote
	config.Logger = hclog.New(&hclog.LoggerOptions{Level: hclog.Info, Output: os.Stderr, DisableTime: true})
	// With the library's defaults, the first snapshot comes after minutes and thousands of entries.
	config.SnapshotInterval = 500 * time.Millisecond
	config.SnapshotThreshold = 4
	trailing, err := strconv.ParseUint(cmp.Or(os.Getenv("SPLITBRAIN_SET_TRAILING"), "16"), 10, 64) // see splitbrain.yaml
	check(err)
	config.TrailingLogs = trailing
	connections := newConnections(mail)
	network := raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream: connections, MaxPool: 3, Timeout: 10 * time.Second, Logger: config.Logger, MaxRPCsInFlight: maxRPCsInFlight,
	})
	var transport raft.Transport = network
	if *inOrder {
		transport = withoutShortcut{network}
	}
	folder := os.Getenv("SPLITBRAIN_DATA")
	disk, err := openDisk(folder + "/raft.log")
	check(err)
	snapshots, err := raft.NewFileSnapshotStoreWithLogger(folder, 2, config.Logger)
	check(err)
	state := &state{values: map[string]json.RawMessage{}}
	node, err := raft.NewRaft(config, state, disk, disk, snapshots, transport)
	check(err)

	var servers []raft.Server
	for _, name := range first.Body.NodeIDs {
		servers = append(servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name)})
	}
	// Later starts find the members on the disk.
	err = node.BootstrapCluster(raft.Configuration{Servers: servers}).Error()
	if !errors.Is(err, raft.ErrCantBootstrap) {
		check(err)
	}
	mail.reply(first, body{Type: "init_ok"})

	for {
		m := mail.receive()
		switch m.Body.Type {
		case "data":
			connections.receive(m.Src, m.Body)
		case "lead": // splitbrain asks the node that shall lead. Only the leader can hand over
			for _, other := range first.Body.NodeIDs { // a node that lags may not know the leader
				if other != mail.name {
					mail.send(other, body{Type: "transfer"})
				}
			}
			mail.reply(m, body{Type: "lead_ok"})
		case "transfer":
			node.LeadershipTransferToServer(raft.ServerID(m.Src), raft.ServerAddress(m.Src))
		default:
			go func() { mail.reply(m, serve(node, state, m.Body)) }()
		}
	}
}

// withoutShortcut hides that this transport can handle heartbeats in another goroutine than all other requests.
type withoutShortcut struct{ *raft.NetworkTransport }

func (withoutShortcut) SetHeartbeatHandler(func(raft.RPC)) {}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
