// Compares Go's clocks with the true ones, which it gets by system calls.
package main

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"runtime"
	"sync/atomic"
	"syscall"
	"time"
	"unsafe"
)

var started = time.Now()

func main() {
	switch os.Args[1] {
	case "hours":
		fmt.Println(hoursAhead())
	case "switch-user": // As gosu does.
		syscall.Setgid(1000)
		syscall.Setuid(1000)
		fallthrough
	case "exec":
		panic(syscall.Exec(os.Args[2], os.Args[2:], os.Environ()))
	case "run":
		output, _ := exec.Command(os.Args[2], os.Args[3:]...).CombinedOutput()
		os.Stdout.Write(output)
	case "sleep":
		fmt.Println("sleeping")
		time.Sleep(parse(os.Args[2]))
	case "hurry":
		hurry()
	case "serve":
		serve(os.Args[2])
	}
}

func parse(text string) time.Duration {
	length, _ := time.ParseDuration(text)
	return length
}

// By how much the wall clock was ahead when the program started.
func hoursAhead() float64 {
	var now syscall.Timespec
	syscall.RawSyscall(syscall.SYS_CLOCK_GETTIME, 0, uintptr(unsafe.Pointer(&now)), 0)
	return started.Sub(time.Unix(now.Unix())).Round(time.Hour).Hours()
}

// Reads the clock in several threads until the input ends. Prints how often it stepped back.
func hurry() {
	var last, steps atomic.Int64
	for i := 0; i < 2; i++ {
		go func() {
			for {
				before := last.Load()
				now := int64(time.Since(started))
				if now < before {
					steps.Add(1)
				}
				last.Store(now)
			}
		}()
	}
	// The collector interrupts the threads with signals.
	go func() {
		for {
			runtime.GC()
		}
	}()
	fmt.Println("ready")
	io.Copy(io.Discard, os.Stdin)
	fmt.Println(steps.Load())
}

// Gets a duration from each client, sleeps for so long, and answers with hoursAhead and its user.
// Like real servers, it also reads the time regularly.
func serve(port string) {
	listener, err := net.Listen("tcp", ":"+port)
	if err != nil {
		panic(err)
	}
	go func() {
		for range time.Tick(200 * time.Millisecond) {
			time.Now()
		}
	}()
	for {
		client, _ := listener.Accept()
		line, _, _ := bufio.NewReader(client).ReadLine()
		time.Sleep(parse(string(line)))
		fmt.Fprint(client, hoursAhead(), os.Getuid())
		client.Close()
	}
}
