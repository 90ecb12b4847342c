package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"strconv"
	"syscall"
	"time"

	"github.com/anishathalye/porcupine"
)

// event is a line of a history in splitbrain's JSON Lines.
type event struct {
	Time    int64  `json:"time"`
	Process int    `json:"process"`
	Type    string `json:"type"`
	F       string `json:"f"`
	Key     string `json:"key"`
	Value   any    `json:"value"`
}

// access is a read, write or cas: it needs a value in the register, leaves one there, or both.
type access struct {
	key           string
	needs, leaves int
	unknown       bool
}

// Values are not negative.
const null, nothing = -1, -2

var registers = porcupine.Model{
	Partition: partitionBy(func(input any) string { return input.(*access).key }),
	Init:      func() any { return null },
	Step: func(state, input, _ any) (bool, any) {
		a := input.(*access)
		if a.needs != nothing && a.needs != state.(int) {
			return a.unknown, state
		}
		if a.leaves == nothing {
			return true, state
		}
		return true, a.leaves
	},
	Hash: func(state any) uint64 { return uint64(state.(int)) },
}

// textAccess is a get, put or append, or the read or write of a text.
type textAccess struct{ key, f, value string }

var texts = porcupine.Model{
	Partition: partitionBy(func(input any) string { return input.(*textAccess).key }),
	Init:      func() any { return "" },
	Step: func(state, input, _ any) (bool, any) {
		switch a := input.(*textAccess); a.f {
		case "get", "read":
			return a.value == state.(string), state
		case "append":
			return true, state.(string) + a.value
		default:
			return true, a.value
		}
	},
	Hash: textHash,
}

var exitCodes = map[porcupine.CheckResult]int{porcupine.Ok: 0, porcupine.Illegal: 1, porcupine.Unknown: 2}

// checkFile does the work of `splitbrain check FILE` for "registers" or "texts", and returns its exit code,
// or exits with 3 if it runs out of memory. It prints its peak memory in KiB and its CPU time in microseconds.
// Given a number of runs, it checks the history so often, and prints the CPU time of each.
func checkFile(name, file string, args []string) int {
	go limitMemory(4096<<20, 3)
	model, toInput := registers, toAccess
	if name == "texts" {
		model, toInput = texts, toTextAccess
	}
	runs := 1
	if len(args) > 0 {
		runs, _ = strconv.Atoi(args[0])
	}
	history := pairEvents(file, toInput)
	result := porcupine.Ok
	for run := 0; run < runs && result == porcupine.Ok; run++ {
		_, before := measureUsage()
		result = porcupine.CheckOperationsTimeout(model, history, 10*time.Second)
		_, after := measureUsage()
		fmt.Println(after - before)
	}
	peakKiB, microseconds := measureUsage()
	fmt.Fprintf(os.Stderr, "usage %d %d\n", peakKiB, microseconds)
	return exitCodes[result]
}

func measureUsage() (peakKiB, microseconds int64) {
	var usage syscall.Rusage
	syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
	return usage.Maxrss, (usage.Utime.Nano() + usage.Stime.Nano()) / 1000
}

func pairEvents(file string, toInput func(event) any) (history []porcupine.Operation) {
	f, err := os.Open(file)
	if err != nil {
		panic(err)
	}
	defer f.Close()
	calls := map[int]int64{}
	for scanner := bufio.NewScanner(f); scanner.Scan(); {
		var e event
		if err := json.Unmarshal(scanner.Bytes(), &e); err != nil {
			panic(err)
		}
		switch {
		case e.Type == "invoke":
			calls[e.Process] = e.Time
		case e.Type == "ok":
			history = append(history, porcupine.Operation{Input: toInput(e), Call: calls[e.Process], Return: e.Time})
		case e.Type == "info" && e.F != "read" && e.F != "get":
			history = append(history, porcupine.Operation{Input: toInput(e), Call: calls[e.Process], Return: math.MaxInt64})
		}
	}
	return history
}

func toTextAccess(e event) any {
	value, _ := e.Value.(string)
	return &textAccess{e.Key, e.F, value}
}

func toAccess(e event) any {
	a := &access{key: e.Key, needs: nothing, leaves: nothing, unknown: e.Type == "info"}
	switch e.F {
	case "read":
		a.needs = toInt(e.Value)
	case "write":
		a.leaves = toInt(e.Value)
	default:
		pair := e.Value.([]any)
		a.needs, a.leaves = toInt(pair[0]), toInt(pair[1])
	}
	return a
}

func toInt(value any) int {
	if value == nil {
		return null
	}
	return int(value.(float64))
}
