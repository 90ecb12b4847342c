package rpc

import (
	"bytes"
	"encoding/gob"
	"hash/crc32"
	"log"
	"os"
	"path/filepath"
	"sync"
)

// A file of this size is replaced by one with only the latest record.
const maxFileBytes = 1 << 18

// Persister keeps Raft's state and the latest snapshot in a file. Each save appends a record with both.
type Persister struct {
	mu      sync.Mutex
	path    string
	saved   record
	file    *os.File
	encoder *gob.Encoder
	size    int // of the records that were appended to the file
}

type record struct {
	RaftState, Snapshot []byte
	Sum                 uint32
}

func (r record) checksum() uint32 {
	return crc32.Update(crc32.ChecksumIEEE(r.RaftState), crc32.IEEETable, r.Snapshot) + 1 // zeros are no record
}

// OpenPersister reads what an earlier process saved.
func OpenPersister(path string) *Persister {
	p := &Persister{path: path}
	content, err := os.ReadFile(path)
	if os.IsNotExist(err) {
		return p
	}
	decoder := gob.NewDecoder(bytes.NewReader(content))
	if err == nil {
		err = decoder.Decode(&p.saved) // the first record was on disk before the file got its name
	}
	for err == nil {
		var next record
		if decoder.Decode(&next) != nil || next.Sum != next.checksum() {
			// The rest is an interrupted save. What we have read may not be on disk yet, and Raft will rely on it.
			err = p.replaceFile()
			break
		}
		p.saved = next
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
	// Many Rafts save after every heartbeat.
	if bytes.Equal(raftstate, p.saved.RaftState) && bytes.Equal(snapshot, p.saved.Snapshot) {
		return
	}
	// The caller may reuse its slices, as with the persister of the course.
	p.saved = record{RaftState: bytes.Clone(raftstate), Snapshot: bytes.Clone(snapshot)}
	p.saved.Sum = p.saved.checksum()
	p.size += len(raftstate) + len(snapshot)
	var err error
	if p.file == nil || p.size > maxFileBytes {
		err = p.replaceFile()
	} else {
		err = p.encoder.Encode(p.saved)
	}
	if err != nil {
		log.Fatal(err)
	}
}

// replaceFile begins a new file with the latest record. After a crash, the file is the old or the new one.
func (p *Persister) replaceFile() error {
	file, err := os.OpenFile(p.path+".new", os.O_WRONLY|os.O_CREATE|os.O_TRUNC|os.O_SYNC, 0o644)
	if err != nil {
		return err
	}
	if p.file != nil {
		p.file.Close()
	}
	p.file, p.encoder, p.size = file, gob.NewEncoder(file), 0
	if err := p.encoder.Encode(p.saved); err != nil {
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
	return read(p.saved.RaftState)
}

func (p *Persister) ReadSnapshot() []byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	return read(p.saved.Snapshot)
}

// NeverNil makes a Persister return an empty slice if it has nothing, as that of the course does since 2021.
var NeverNil = false

func read(saved []byte) []byte {
	if len(saved) == 0 && !NeverNil {
		return nil
	}
	return append([]byte{}, saved...)
}

func (p *Persister) RaftStateSize() int { return len(p.ReadRaftState()) }

func (p *Persister) SnapshotSize() int { return len(p.ReadSnapshot()) }
