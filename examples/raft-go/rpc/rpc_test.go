package rpc

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
)

// fakeRaft uses everything that a Raft of the labs uses, but server 0 always leads.
type fakeRaft struct {
	mu        sync.Mutex
	peers     []*ClientEnd
	me        int
	persister *Persister
	applyCh   chan ApplyMsg
	state     struct {
		First int // index of Log[0]
		Log   []any
	}
}

type ApplyMsg struct {
	CommandValid bool
	Command      any
	CommandIndex int

	SnapshotValid bool
}

type AppendArgs struct {
	Index   int
	Command any
}

type AppendReply struct{ Success bool }

func Make(peers []*ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *fakeRaft {
	rf := &fakeRaft{peers: peers, me: me, persister: persister, applyCh: applyCh}
	rf.state.First = 1
	if persister.RaftStateSize() > 0 {
		if err := gob.NewDecoder(bytes.NewReader(persister.ReadRaftState())).Decode(&rf.state); err != nil {
			panic(err)
		}
	}
	old := rf.state
	go func() {
		for i, command := range old.Log {
			applyCh <- ApplyMsg{true, command, old.First + i, false}
		}
	}()
	return rf
}

func (rf *fakeRaft) save(snapshot []byte) {
	var state bytes.Buffer
	gob.NewEncoder(&state).Encode(rf.state)
	rf.persister.Save(state.Bytes(), snapshot)
}

func (rf *fakeRaft) GetState() (int, bool) { return 1, rf.me == 0 }

func (rf *fakeRaft) Start(command any) (int, int, bool) {
	rf.mu.Lock()
	index := rf.state.First + len(rf.state.Log)
	rf.mu.Unlock()
	if rf.me == 0 {
		go func() {
			for _, peer := range slices.Backward(rf.peers) { // itself last, so all have a command when the client gets its answer
				var reply AppendReply
				if !peer.Call("Raft.Append", &AppendArgs{index, command}, &reply) || !reply.Success {
					panic("no reply")
				}
			}
		}()
	}
	return index, 1, rf.me == 0
}

func (rf *fakeRaft) Append(args *AppendArgs, reply *AppendReply) {
	rf.mu.Lock()
	rf.state.Log = append(rf.state.Log, args.Command)
	rf.save(rf.persister.ReadSnapshot())
	rf.mu.Unlock()
	rf.applyCh <- ApplyMsg{true, args.Command, args.Index, false}
	reply.Success = true
}

func (rf *fakeRaft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.state.Log = slices.Clone(rf.state.Log[index+1-rf.state.First:])
	rf.state.First = index + 1
	rf.save(snapshot)
}

// network connects servers with each other and with one client, c1.
type network struct {
	mu      sync.Mutex
	inputs  map[string]io.Writer
	answers chan string
	lastID  int
}

func (n *network) Write(line []byte) (int, error) {
	var m message
	unmarshal(line, &m)
	n.mu.Lock()
	defer n.mu.Unlock()
	if input := n.inputs[m.Dest]; input != nil {
		go input.Write(line)
	} else {
		n.answers <- string(m.Body)
	}
	return len(line), nil
}

// ask sends a request, whose text ends where its msg_id follows, and returns the answer.
func (n *network) ask(dest, request string) string {
	n.lastID++
	body := fmt.Sprintf(`%s,"msg_id":%d}`, request, n.lastID)
	n.Write(marshal(message{Src: "c1", Dest: dest, Body: json.RawMessage(body)}))
	return <-n.answers
}

func startServers(folder string) *network {
	n := &network{inputs: map[string]io.Writer{}, answers: make(chan string, 9)}
	ids := []string{"n0", "n1", "n2"}
	for _, id := range ids {
		in, input := io.Pipe()
		n.inputs[id] = input
		go serve(in, n, folder, Make)
	}
	for _, id := range ids {
		n.ask(id, fmt.Sprintf(`{"type":"init","node_id":%q,"node_ids":%s`, id, marshal(ids)))
	}
	return n
}

func TestServe(t *testing.T) {
	folder := t.TempDir()
	n := startServers(folder)
	expect := func(dest, request, answer string) {
		t.Helper()
		want := fmt.Sprintf(answer, n.lastID+1)
		if got := n.ask(dest, request); got != want {
			t.Errorf("%s: %s, want %s", request, got, want)
		}
	}
	expect("n1", `{"type":"write","key":"x","value":1`, `{"type":"error","in_reply_to":%d,"code":11,"text":"this node is not the leader"}`)
	expect("n0", `{"type":"leads"`, `{"type":"leads_ok","in_reply_to":%d,"value":true}`)
	expect("n0", `{"type":"read","key":"x"`, `{"type":"error","in_reply_to":%d,"code":20,"text":"there is no key \"x\""}`)
	expect("n0", `{"type":"write","key":"x","value":12345678901234567890`, `{"type":"write_ok","in_reply_to":%d}`)
	for range snapshotInterval {
		expect("n0", `{"type":"write","key":"y","value":1`, `{"type":"write_ok","in_reply_to":%d}`)
	}
	expect("n0", `{"type":"cas","key":"y","from":1,"to":null`, `{"type":"cas_ok","in_reply_to":%d}`)

	// New servers continue from the files: x is in the snapshot, the last value of y in the log.
	n = startServers(folder)
	expect("n0", `{"type":"read","key":"x"`, `{"type":"read_ok","in_reply_to":%d,"value":12345678901234567890}`)
	expect("n0", `{"type":"read","key":"y"`, `{"type":"read_ok","in_reply_to":%d,"value":null}`)
}

func TestCallWithoutReply(t *testing.T) {
	end := &ClientEnd{server: "n2", wire: newWire("n1", io.Discard)}
	if end.Call("Raft.Append", &AppendArgs{}, &AppendReply{}) {
		t.Error("Call returned true")
	}
}

func TestIDsDifferAfterRestart(t *testing.T) {
	if newWire("n1", io.Discard).lastID == newWire("n1", io.Discard).lastID {
		t.Error("both starts begin with the same id")
	}
}

func TestStoreSkipsCommandsOfRaft(t *testing.T) {
	s := &store{raft: &fakeRaft{}, values: map[string]json.RawMessage{}}
	for i, command := range []any{nil, 0, "no-op", struct{}{}} {
		s.apply(ApplyMsg{CommandValid: true, Command: command, CommandIndex: i})
	}
	if len(s.values) > 0 {
		t.Errorf("the store has %s", s.values)
	}
}

// refusingRaft is from 2021, and finds every snapshot too old.
type refusingRaft struct{ fakeRaft }

func (*refusingRaft) CondInstallSnapshot(int, int, []byte) bool { return false }

func TestStoreAsksBeforeItInstalls(t *testing.T) {
	for raft, want := range map[Raft]int{&fakeRaft{}: 1, &refusingRaft{}: 0} {
		s := &store{raft: raft, values: map[string]json.RawMessage{}}
		s.install(1, 50, []byte(`{"x":1}`))
		if len(s.values) != want {
			t.Errorf("%T: the store has %s", raft, s.values)
		}
	}
}

func TestPersisterIgnoresAnInterruptedSave(t *testing.T) {
	path := filepath.Join(t.TempDir(), "n1.state")
	p := OpenPersister(path)
	p.SaveRaftState([]byte("first"))
	p.SaveRaftState([]byte("second"))
	before, _ := os.ReadFile(path)
	p.SaveRaftState([]byte("third"))
	after, _ := os.ReadFile(path)
	damaged := [][]byte{bytes.Replace(after, []byte("third"), []byte("th\x00\x00\x00"), 1)}
	for size := len(before); size < len(after); size++ {
		damaged = append(damaged, after[:size])
	}
	for _, content := range damaged {
		if err := os.WriteFile(path, content, 0o644); err != nil {
			t.Fatal(err)
		}
		if state := string(OpenPersister(path).ReadRaftState()); state != "second" {
			t.Errorf("%q after %d of %d bytes", state, len(content), len(after))
		}
	}
}

func TestPersisterCanBeNeverNil(t *testing.T) {
	p := OpenPersister(filepath.Join(t.TempDir(), "n1.state"))
	defer func() { NeverNil = false }()
	for _, NeverNil = range []bool{false, true} {
		if snapshot := p.ReadSnapshot(); (snapshot != nil) != NeverNil || len(snapshot) > 0 {
			t.Errorf("%#v with NeverNil %v", snapshot, NeverNil)
		}
	}
}

func TestPersister(t *testing.T) {
	path := filepath.Join(t.TempDir(), "n1.state")
	OpenPersister(path).Save([]byte("old"), []byte("snapshot"))
	OpenPersister(path).SaveRaftState([]byte("state"))
	// What a crash leaves of a Save must not matter.
	if err := os.WriteFile(path+".new", []byte("half"), 0o644); err != nil {
		t.Fatal(err)
	}
	p := OpenPersister(path)
	if string(p.ReadRaftState()) != "state" || string(p.ReadSnapshot()) != "snapshot" || p.RaftStateSize() != 5 || p.SnapshotSize() != 8 {
		t.Errorf("%q, %q", p.ReadRaftState(), p.ReadSnapshot())
	}
}
