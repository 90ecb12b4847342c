package rpc

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"strings"
	"testing"
	"time"
)

type Entry struct {
	Term    int
	Command any
}

type NoOp struct{ Leader int }

type Header struct{ Term int }

type Args struct {
	Term    int
	Type    int
	Entries []Entry
	Data    []byte
	Last    *Entry
	Hint    Header
	hidden  int
}

func TestBodyHasTheFields(t *testing.T) {
	got := encodeBody("Append", "msg_id", 7, reflect.ValueOf(&Args{Type: 3, Entries: []Entry{{2, "x"}}, hidden: 1}))
	want := `{"type":"Append","msg_id":7,"Term":0,"Type":3,"Entries":[{"Term":2,"Command":"x"}],"Data":null,"Last":null,"Hint":{"Term":0}}`
	if string(got) != want {
		t.Errorf("%s, want %s", got, want)
	}
	got = encodeBody("Append", "msg_id", 7, reflect.ValueOf(struct{ Header }{Header{4}}))
	if !strings.HasPrefix(string(got), `{"type":"Append","msg_id":7,"Term":4,`) {
		t.Errorf("the embedded field is missing in %s", got)
	}
}

func TestValuesArriveAsWithGob(t *testing.T) {
	gob.Register(NoOp{})
	type tagged struct {
		Term int `json:"-"`
	}
	// Each case is what is sent, and a function that makes what it is decoded into.
	empty := func() any { return &Args{} }
	for _, c := range []struct {
		sent   any
		target func() any
	}{
		{&Args{Term: 1 << 60, Type: 3, Data: []byte{0, 255}, Last: &Entry{1, "<é>"}, hidden: 1}, empty},
		{&Args{Entries: []Entry{}, Data: []byte{}}, empty},
		{&Args{Entries: []Entry{{1, nil}, {1, "x"}}}, empty},
		{&Args{Entries: []Entry{{1, 5}}}, empty},
		{&Args{Entries: []Entry{{1, NoOp{2}}}}, empty},
		{&Args{Entries: []Entry{{1, "\xff"}}}, empty},
		{&Args{Type: 1}, func() any { return &Args{Term: -1, Hint: Header{-1}} }},
		{Args{Term: 1}, func() any { return new(*Args) }},
		{struct{ Inner tagged }{tagged{1}}, func() any { return &struct{ Inner tagged }{} }},
		{struct{ At time.Time }{time.Unix(5, 0)}, func() any { return &struct{ At time.Time }{} }},
		{struct{ Seen map[bool]int }{map[bool]int{true: 1}}, func() any { return &struct{ Seen map[bool]int }{} }},
		{5, func() any { return new(int) }},
	} {
		got, want := c.target(), c.target()
		var data bytes.Buffer
		if err := gob.NewEncoder(&data).Encode(c.sent); err != nil {
			t.Fatal(err)
		}
		if err := gob.NewDecoder(&data).Decode(want); err != nil {
			t.Fatal(err)
		}
		var b body
		unmarshal(encodeBody("Append", "msg_id", 1, reflect.ValueOf(c.sent)), &b)
		b.decode(reflect.ValueOf(got))
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%#v, want %#v", got, want)
		}
	}
}
