// Times Porcupine on histories that the benchmark wrote: `porcupine MODEL TIMEOUT_MS MEMORY_MIB RUNS FILE...`
// prints one line of JSON per file with the verdict and the milliseconds of each run, without parsing.
// It ends at the first file that needs more time or memory.
// `porcupine MODEL FILE [RUNS]` is the peer of the whole command `splitbrain check FILE`: see whole.go.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"strconv"
	"time"

	"github.com/anishathalye/porcupine"
)

// line is one operation as the benchmark writes it. Values are JSON texts.
type line struct {
	Client int    `json:"c"`
	Call   int64  `json:"t0"`
	Return int64  `json:"t1"`
	Key    string `json:"k"`
	F      string `json:"f"`
	In     string `json:"in"`
	To     string `json:"to"`
	Out    string `json:"out"`
	Status string `json:"s"`
}

func main() {
	if len(os.Args) <= 4 {
		os.Exit(checkFile(os.Args[1], os.Args[2], os.Args[3:]))
	}
	maps.Copy(models, ownModels)
	model, known := models[os.Args[1]]
	timeoutMs, _ := strconv.Atoi(os.Args[2])
	memoryMiB, _ := strconv.Atoi(os.Args[3])
	runs, _ := strconv.Atoi(os.Args[4])
	if !known {
		panic("unknown model " + os.Args[1])
	}
	go limitMemory(uint64(memoryMiB)<<20, 0)
	for _, file := range os.Args[5:] {
		history := read(file, os.Args[1])
		var took []float64
		var result porcupine.CheckResult
		for run := 0; run < runs; run++ {
			start := time.Now()
			result = porcupine.CheckOperationsTimeout(model, history, time.Duration(timeoutMs)*time.Millisecond)
			took = append(took, float64(time.Since(start).Microseconds())/1000)
			if result == porcupine.Unknown {
				break
			}
		}
		out, _ := json.Marshal(map[string]any{"result": string(result), "ms": took})
		fmt.Println(string(out))
		if result == porcupine.Unknown {
			return
		}
	}
}

// limitMemory ends the process if it needs more than the limit, although garbage was collected.
func limitMemory(limit uint64, exitCode int) {
	debug.SetMemoryLimit(int64(limit))
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	for range time.Tick(20 * time.Millisecond) {
		metrics.Read(live)
		if live[0].Value.Uint64() > limit {
			fmt.Println(`{"result":"OutOfMemory","ms":[]}`)
			os.Exit(exitCode)
		}
	}
}

func read(file string, model string) []porcupine.Operation {
	f, err := os.Open(file)
	if err != nil {
		panic(err)
	}
	defer f.Close()
	var history []porcupine.Operation
	scanner := bufio.NewScanner(f)
	scanner.Buffer(make([]byte, 1<<20), 1<<28)
	for scanner.Scan() {
		var l line
		if err := json.Unmarshal(scanner.Bytes(), &l); err != nil {
			panic(err)
		}
		var input, output any = l, l
		if model == "etcd" {
			input, output = etcdOperation(l)
		} else if _, isOwn := ownModels[model]; isOwn {
			input = ownOperation(l)
		}
		history = append(history, porcupine.Operation{
			ClientId: l.Client, Call: l.Call, Return: l.Return, Input: input, Output: output,
		})
	}
	return history
}
