package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"log"
	"os"
	"path/filepath"
)

// disk is the persistent state of Figure 2, and the file that keeps it. There are no snapshots (section 7).
type disk struct {
	currentTerm int
	votedFor    string
	log         []entry // the first index is 1, as in the paper; log[0] is a placeholder with term 0

	file    *os.File
	unsaved []byte // records that are not in the file yet
}

// record is a change of the persistent state, and a line of the file: a checksum and JSON.
type record struct {
	Term     int
	VotedFor string
	Index    int // Entries replace the log from here on
	Entries  []entry
}

func (d *disk) setTerm(term int, votedFor string) {
	d.save(record{Term: term, VotedFor: votedFor, Index: len(d.log)})
}

func (d *disk) setLog(index int, entries ...entry) {
	d.save(record{Term: d.currentTerm, VotedFor: d.votedFor, Index: index, Entries: entries})
}

func (d *disk) save(r record) {
	text := encode(r)
	d.unsaved = fmt.Appendf(d.unsaved, "%08x %s\n", crc32.ChecksumIEEE(text), text)
	d.apply(r)
}

func (d *disk) apply(r record) {
	d.currentTerm, d.votedFor = r.Term, r.VotedFor
	d.log = append(d.log[:r.Index], r.Entries...)
}

// sync returns when all changes are on the disk. After an error nobody knows what is there, so the node stops. When it starts
// again, it reads what is left.
func (d *disk) sync() {
	if len(d.unsaved) == 0 {
		return
	}
	// The file is open with O_SYNC, so this is fsync, too.
	if _, err := d.file.Write(d.unsaved); err != nil {
		log.Fatal(err)
	}
	d.unsaved = nil
}

// openDisk reads the file of an earlier process, or creates it.
func openDisk(path string) *disk {
	content, err := os.ReadFile(path)
	if err != nil && !os.IsNotExist(err) {
		log.Fatal(err)
	}
	d := &disk{log: make([]entry, 1)}
	for line := range bytes.Lines(content) {
		r, isWhole := parse(line)
		if !isWhole {
			break // the rest is a write that was interrupted, and nobody has got an answer that depends on it
		}
		d.apply(r)
		d.unsaved = append(d.unsaved, line...)
	}
	// What we have read may be only in the page cache: the earlier process was killed before its sync, or the sync failed. Linux
	// never retries a failed write, not even at the next sync. So we write all records to a new file, which replaces the old one.
	if d.file, err = os.OpenFile(path+".new", os.O_WRONLY|os.O_CREATE|os.O_TRUNC|os.O_SYNC, 0o644); err != nil {
		log.Fatal(err)
	}
	d.sync()
	if err := os.Rename(path+".new", path); err != nil {
		log.Fatal(err)
	}
	syncFolder(filepath.Dir(path))
	return d
}

func parse(line []byte) (r record, isWhole bool) {
	sum, text, _ := bytes.Cut(line, []byte(" "))
	text, hasEnd := bytes.CutSuffix(text, []byte("\n"))
	isWhole = hasEnd && string(sum) == fmt.Sprintf("%08x", crc32.ChecksumIEEE(text)) && json.Unmarshal(text, &r) == nil
	return r, isWhole
}

// syncFolder makes sure that a file still has its new name after a power cut.
func syncFolder(path string) {
	folder, err := os.Open(path)
	if err == nil {
		err = folder.Sync()
	}
	if err != nil {
		log.Fatal(err)
	}
	folder.Close()
}
