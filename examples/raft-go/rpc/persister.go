package rpc

import (
	"bytes"
	"encoding/gob"
	"log"
	"os"
	"path/filepath"
	"sync"
)

// Persister keeps Raft's state and the latest snapshot in a file.
type Persister struct {
	mu    sync.Mutex
	path  string
	saved struct{ RaftState, Snapshot []byte }
}

// OpenPersister reads what an earlier process saved.
func OpenPersister(path string) *Persister {
	p := &Persister{path: path}
	file, err := os.Open(path)
	if os.IsNotExist(err) {
		return p
	}
	if err == nil {
		err = gob.NewDecoder(file).Decode(&p.saved)
		file.Close()
	}
	if err == nil {
		// The earlier process may have stopped before its renaming was on the disk. Raft will rely on what we have read.
		err = p.write()
	}
	if err != nil {
		log.Fatal(path, ": ", err)
	}
	return p
}

// Save returns when both are on disk. If that fails, the node stops.
func (p *Persister) Save(raftstate []byte, snapshot []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.save(raftstate, snapshot)
}

// SaveStateAndSnapshot is the name of Save in the labs before 2023.
func (p *Persister) SaveStateAndSnapshot(raftstate []byte, snapshot []byte) {
	p.Save(raftstate, snapshot)
}

// SaveRaftState keeps the snapshot. The labs before 2023 use it.
func (p *Persister) SaveRaftState(raftstate []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.save(raftstate, p.saved.Snapshot)
}

func (p *Persister) save(raftstate []byte, snapshot []byte) {
	// The caller may reuse its slices, as with the persister of the course.
	p.saved.RaftState, p.saved.Snapshot = bytes.Clone(raftstate), bytes.Clone(snapshot)
	if err := p.write(); err != nil {
		log.Fatal(err)
	}
}

// write replaces the file as a whole: after a crash, it is the old or the new one.
func (p *Persister) write() error {
	file, err := os.Create(p.path + ".new")
	if err != nil {
		return err
	}
	defer file.Close()
	if err := gob.NewEncoder(file).Encode(p.saved); err != nil {
		return err
	}
	if err := file.Sync(); err != nil {
		return err
	}
	if err := os.Rename(file.Name(), p.path); err != nil {
		return err
	}
	folder, err := os.Open(filepath.Dir(p.path))
	if err != nil {
		return err
	}
	defer folder.Close()
	return folder.Sync() // without this, a power cut can undo the renaming
}

func (p *Persister) ReadRaftState() []byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.saved.RaftState
}

func (p *Persister) ReadSnapshot() []byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.saved.Snapshot
}

func (p *Persister) RaftStateSize() int { return len(p.ReadRaftState()) }

func (p *Persister) SnapshotSize() int { return len(p.ReadSnapshot()) }
