package rpc

import (
	"encoding/json"
	"io"
	"log"
	"os"
	"path/filepath"
	"slices"
)

// Raft has the methods of your Raft that the store calls. It also calls Snapshot and CondInstallSnapshot, if your
// Raft has them.
type Raft interface {
	// Start(command) (index, term, isLeader) is called by name, because labs differ in the type of the command.
	GetState() (term int, isLeader bool)
}

// Serve runs a node: a key-value store on your Raft. Pass the function Make of your lab.
func Serve[R Raft, ApplyMsg any](makeRaft func([]*ClientEnd, int, *Persister, chan ApplyMsg) R) {
	out := os.Stdout
	os.Stdout = os.Stderr // what your Raft prints goes to its log, not between the messages
	serve(os.Stdin, out, os.Getenv("SPLITBRAIN_DATA"), makeRaft)
}

func serve[R Raft, ApplyMsg any](
	in io.Reader, out io.Writer, folder string, makeRaft func([]*ClientEnd, int, *Persister, chan ApplyMsg) R,
) {
	lines := json.NewDecoder(in)
	var first message
	if err := lines.Decode(&first); err != nil {
		log.Fatal("standard input: ", err)
	}
	var init struct {
		MsgID   int      `json:"msg_id"`
		NodeID  string   `json:"node_id"`
		NodeIDs []string `json:"node_ids"`
	}
	unmarshal(first.Body, &init)

	w := newWire(init.NodeID, out)
	var peers []*ClientEnd
	me := 0
	for i, id := range init.NodeIDs {
		peers = append(peers, &ClientEnd{server: id, wire: w})
		if id == init.NodeID {
			me = i
		}
	}
	persister := OpenPersister(filepath.Join(folder, init.NodeID+".state"))
	applyCh := make(chan ApplyMsg)
	raft := makeRaft(peers, me, persister, applyCh)
	s := &store{wire: w, raft: raft, values: map[string]json.RawMessage{}}
	s.restore(persister.ReadSnapshot())
	go func() {
		for m := range applyCh {
			s.apply(m)
		}
	}()
	w.send(first.Src, marshal(answer{Type: "init_ok", InReplyTo: init.MsgID}))

	for {
		var m message
		if err := lines.Decode(&m); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal("standard input: ", err)
		}
		if !slices.Contains(init.NodeIDs, m.Src) {
			go s.onRequest(m)
			continue
		}
		var b body
		unmarshal(m.Body, &b)
		if b["in_reply_to"] != nil {
			w.onReply(b)
		} else {
			go w.onCall(m.Src, b, raft)
		}
	}
}
