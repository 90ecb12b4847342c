package rpc

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strings"
	"sync"
)

// store is a key-value store. A command in the log is the message of a client, as text.
type store struct {
	*wire
	raft    Raft
	values  map[string]json.RawMessage // only used by the goroutine that reads applyCh
	waiting sync.Map                   // commands of clients that asked this node
}

// snapshotInterval is the number of log entries from one snapshot to the next.
const snapshotInterval = 50

type request struct {
	Type                 string
	MsgID                int `json:"msg_id"`
	Key, Value, From, To any
}

type answer struct {
	Type      string `json:"type"`
	InReplyTo int    `json:"in_reply_to"`
	Value     any    `json:"value,omitempty"`
	Code      int    `json:"code,omitempty"`
	Text      string `json:"text,omitempty"`
}

func (s *store) onRequest(m message) {
	var r request
	unmarshal(m.Body, &r)
	if r.Type == "leads" { // splitbrain asks this to aim faults at the leader
		_, isLeader := s.raft.GetState()
		s.send(m.Src, marshal(answer{Type: "leads_ok", InReplyTo: r.MsgID, Value: isLeader}))
		return
	}

	command := string(marshal(m))
	s.waiting.Store(command, true)
	results := reflect.ValueOf(s.raft).MethodByName("Start").Call([]reflect.Value{reflect.ValueOf(command)})
	if isLeader := results[2].Bool(); !isLeader {
		s.waiting.Delete(command)
		s.send(m.Src, marshal(answer{Type: "error", InReplyTo: r.MsgID, Code: 11, Text: "this node is not the leader"}))
	}
}

// apply handles a message from applyCh. Its type is your lab's ApplyMsg, so its fields are found by name.
func (s *store) apply(applyMsg any) {
	if field[bool](applyMsg, "SnapshotValid") {
		s.install(field[int](applyMsg, "SnapshotTerm"), field[int](applyMsg, "SnapshotIndex"), field[[]byte](applyMsg, "Snapshot"))
	}
	if !field[bool](applyMsg, "CommandValid") {
		return
	}
	// Any other command is your Raft's own, such as the no-op of a new leader.
	if command := field[string](applyMsg, "Command"); strings.HasPrefix(command, `{"src":`) {
		s.execute(command)
	}
	// Before 2021, each student invented a way to deliver snapshots. We take none that we could not install.
	canInstall := reflect.ValueOf(applyMsg).FieldByName("SnapshotValid").IsValid()
	index := field[int](applyMsg, "CommandIndex")
	if raft, ok := s.raft.(interface{ Snapshot(int, []byte) }); ok && canInstall && index > 0 && index%snapshotInterval == 0 {
		raft.Snapshot(index, marshal(s.values))
	}
}

// install switches to a snapshot from the leader. In the labs of 2021 and 2022, Raft has to agree first.
func (s *store) install(term, index int, snapshot []byte) {
	raft, mustAsk := s.raft.(interface{ CondInstallSnapshot(int, int, []byte) bool })
	if !mustAsk || raft.CondInstallSnapshot(term, index, snapshot) {
		s.restore(snapshot)
	}
}

func field[T any](message any, name string) (value T) {
	if f := reflect.ValueOf(message).FieldByName(name); f.IsValid() {
		value, _ = f.Interface().(T)
	}
	return value
}

// execute executes a command, and answers if the client asked this node.
func (s *store) execute(command string) {
	var m message
	var r request
	unmarshal([]byte(command), &m)
	unmarshal(m.Body, &r)
	key, from := string(marshal(r.Key)), marshal(r.From)
	value, exists := s.values[key]
	result := answer{Type: r.Type + "_ok", InReplyTo: r.MsgID}
	switch {
	case r.Type == "write":
		s.values[key] = marshal(r.Value)
	case !exists:
		result = answer{Type: "error", InReplyTo: r.MsgID, Code: 20, Text: "there is no key " + key}
	case r.Type == "read":
		result.Value = value
	case !bytes.Equal(value, from):
		result = answer{Type: "error", InReplyTo: r.MsgID, Code: 22, Text: "the value is " + string(value)}
	default:
		s.values[key] = marshal(r.To)
	}

	if _, isWaiting := s.waiting.LoadAndDelete(command); isWaiting {
		s.send(m.Src, marshal(result))
	}
}

func (s *store) restore(snapshot []byte) {
	if len(snapshot) > 0 {
		clear(s.values)
		unmarshal(snapshot, &s.values)
	}
}
