// A node that does what each line on standard input says, and answers with one line.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"io/fs"
	"math/rand"
	"net"
	"os"
	"strings"
	"syscall"
	"time"
)

var started = time.Now()

func main() {
	in := bufio.NewScanner(os.Stdin)
	for in.Scan() {
		command, rest, _ := strings.Cut(in.Text(), " ")
		name, text, _ := strings.Cut(rest, " ")
		fmt.Println(command+":", run(command, name, text))
	}
}

func run(command, name, text string) any {
	switch command {
	case "time":
		return time.Now().UTC().Format("15:04:05.000")
	case "uptime":
		return time.Since(started).Round(10 * time.Millisecond)
	case "random":
		return fmt.Sprint(rand.Uint64(), time.Now().UnixNano(), map[int]bool{1: true, 2: true, 3: true})
	case "append":
		return appendTo(name, text, false)
	case "save":
		return appendTo(name, text, true)
	case "read":
		bytes, err := os.ReadFile(name)
		if err != nil {
			return result(err)
		}
		return string(bytes)
	case "loop":
		for i := 0; ; i++ {
		}
	case "wait-busily":
		for start := time.Now(); time.Since(start) < 2*time.Second; {
		}
	case "panic":
		panic(name)
	case "exit":
		os.Exit(3)
	case "allocate":
		var all [][]byte
		for {
			all = append(all, make([]byte, 16<<20))
		}
	case "recurse":
		return recurse(0)
	case "log":
		line := []byte(strings.Repeat("log ", 25) + "\n")
		go func() {
			for {
				for range 1000 {
					os.Stderr.Write(line)
				}
				time.Sleep(10 * time.Millisecond)
			}
		}()
	case "dial":
		_, err := net.Dial("tcp", "127.0.0.1:1")
		return err
	}
	return "done"
}

func appendTo(name, text string, syncs bool) any {
	file, err := os.OpenFile(name, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644)
	if err != nil {
		return result(err)
	}
	defer file.Close()
	if _, err := file.WriteString(text); err != nil || !syncs {
		return result(err)
	}
	return result(file.Sync())
}

func result(err error) any {
	var errno syscall.Errno
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "no such file"
	case errors.As(err, &errno):
		return errno.Error()
	case err != nil:
		return err
	}
	return "done"
}

func recurse(depth int) int { return recurse(depth+1) + 1 }
