// Package rpc runs a Raft from the labs of MIT's course 6.5840 as a node that splitbrain can test. Serve starts it, ClientEnd
// takes the place of labrpc.ClientEnd, and Persister keeps its state on disk.
package rpc

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"reflect"
	"strings"
	"sync"
	"time"
)

// message is a line of Maelstrom's protocol.
type message struct {
	Src  string          `json:"src"`
	Dest string          `json:"dest"`
	Body json.RawMessage `json:"body"`
}

// ClientEnd calls the methods of one other server.
type ClientEnd struct {
	server string
	*wire
}

// wire is what all ClientEnds of a server share.
type wire struct {
	mu      sync.Mutex
	me      string
	out     io.Writer
	lastID  int64
	replies map[int64]chan body
}

// newWire begins with a random id. Otherwise, a late reply to a call from before a restart would
// answer a new call. The ids stay below 2^53, so they are exact in every reader of JSON.
func newWire(me string, out io.Writer) *wire {
	return &wire{me: me, out: out, lastID: rand.Int64N(1e14), replies: map[int64]chan body{}}
}

// callTimeout is how long a Call waits until it considers the request or its reply lost.
const callTimeout = time.Second

// Call calls a method such as "Raft.RequestVote" on the other server. It returns false if no reply came.
//
//	{"type":"RequestVote","msg_id":7,"Term":2,"CandidateId":1,"LastLogIndex":0,"LastLogTerm":0}
//	{"type":"RequestVoteReply","in_reply_to":7,"Term":2,"VoteGranted":true}
func (e *ClientEnd) Call(method string, args any, reply any) bool {
	received := make(chan body, 1)
	e.mu.Lock()
	e.lastID++
	id := e.lastID
	e.replies[id] = received
	e.mu.Unlock()
	defer func() {
		e.mu.Lock()
		delete(e.replies, id)
		e.mu.Unlock()
	}()

	name := method[strings.LastIndex(method, ".")+1:]
	e.send(e.server, encodeBody(name, "msg_id", id, reflect.ValueOf(args)))
	timeout := time.NewTimer(callTimeout)
	defer timeout.Stop()
	select {
	case b := <-received:
		b.decode(reflect.ValueOf(reply))
		return true
	case <-timeout.C:
		return false
	}
}

// onReply wakes the Call that waits for this reply.
func (w *wire) onReply(b body) {
	var id int64
	unmarshal(b["in_reply_to"], &id)
	w.mu.Lock()
	defer w.mu.Unlock()
	if received := w.replies[id]; received != nil {
		received <- b
		delete(w.replies, id)
	}
}

// onCall finds the method, calls it, and sends the reply.
func (w *wire) onCall(from string, b body, raft any) {
	var name string
	var id int64
	unmarshal(b["type"], &name)
	unmarshal(b["msg_id"], &id)
	method := reflect.ValueOf(raft).MethodByName(name)
	if !method.IsValid() {
		log.Fatalf("%s called %s, but there is no such method", from, name)
	}
	args := reflect.New(method.Type().In(0))
	reply := reflect.New(method.Type().In(1).Elem())
	b.decode(args)
	method.Call([]reflect.Value{args.Elem(), reply})
	w.send(from, encodeBody(name+"Reply", "in_reply_to", id, reply))
}

// send writes a message. Its body must be JSON without line breaks.
func (w *wire) send(dest string, body []byte) {
	line := fmt.Appendf(nil, `{"src":%q,"dest":%q,"body":%s}`+"\n", w.me, dest, body)
	w.mu.Lock()
	defer w.mu.Unlock()
	if _, err := w.out.Write(line); err != nil {
		log.Fatal(err)
	}
}
