// Prints what Go's os package does with files in the folder DIR. On a real disk, the output must be the same.
package main

import (
	"bufio"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

func main() {
	dir := os.Getenv("DIR")
	at := func(name string) string { return filepath.Join(dir, name) }
	say := func(what string, values ...any) {
		line := fmt.Sprintln(append([]any{what}, values...)...)
		fmt.Print(strings.ReplaceAll(line, dir, "DIR"))
	}

	say("folders", os.MkdirAll(at("a/b/c"), 0o755), os.Mkdir(at("a"), 0o755))
	log, err := os.OpenFile(at("a/log"), os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o644)
	for i := range 5 {
		fmt.Fprintf(log, "line %d\n", i)
	}
	part := make([]byte, 6)
	n, err := log.ReadAt(part, 7)
	say("read at 7", n, err, string(part))
	from, err := log.Seek(-7, io.SeekEnd)
	n, _ = log.Read(part)
	say("read the end", from, err, string(part[:n]))
	say("sync and truncate", log.Sync(), log.Truncate(10), log.Close())
	all, err := os.ReadFile(at("a/log"))
	say("read all", string(all), err)
	_, err = os.OpenFile(at("a/log"), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o644)
	say("create again", err)

	holes, _ := os.Create(at("a/holes"))
	holes.WriteAt([]byte("end"), 100)
	stat, err := holes.Stat()
	say("a file with a hole", stat.Size(), stat.Name(), stat.IsDir(), stat.Mode().IsRegular(), err)
	holes.Close()
	say("rename", os.Rename(at("a/holes"), at("a/log")), os.Rename(at("none"), at("a/log")))
	say("link", os.Link(at("a/log"), at("a/link")), os.Link(at("a/log"), at("a/link")))
	_, err = os.Stat(at("none/none"))
	say("missing", err)

	for i := range 300 {
		os.WriteFile(at(fmt.Sprintf("a/b/%03d-%s", i, strings.Repeat("long name ", 10))), nil, 0o600)
	}
	entries, err := os.ReadDir(at("a/b"))
	say("list", len(entries), entries[0], entries[300], err)
	say("remove", os.Remove(at("a/b")), os.Remove(at("a/b/c")), os.Remove(at("a/b/c")))
	count := 0
	filepath.WalkDir(dir, func(string, fs.DirEntry, error) error { count++; return nil })
	say("walk", count)

	big, err := os.CreateTemp(dir, "big-*")
	writer := bufio.NewWriterSize(big, 3<<20)
	for i := range 100_000 {
		fmt.Fprintln(writer, i)
	}
	writer.Flush()
	big.Seek(0, io.SeekStart)
	reader := bufio.NewReaderSize(big, 3<<20)
	sum := 0
	for i, number := 0, 0; i < 100_000; i++ {
		fmt.Fscanln(reader, &number)
		sum += number
	}
	say("a big file", sum, err)
	folder, err := os.Open(dir)
	say("sync a folder", err, folder.Sync(), folder.Close())
	say("remove all", os.RemoveAll(at("a")), os.Remove(big.Name()))
	entries, err = os.ReadDir(dir)
	say("what is left", len(entries), err)
}
