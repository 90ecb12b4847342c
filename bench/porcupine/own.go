package main

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/anishathalye/porcupine"
)

// request is an operation of a model that users would write, with its values as lists of numbers.
type request struct {
	f       string
	in, out []int
	unknown bool
}

var integer = regexp.MustCompile(`-?\d+`)

// An absent key is the value 0 with the revision 0.
var words = strings.NewReplacer("null", "0,0", "false", "0", "true", "1")

func numbers(text string) []int {
	var all []int
	for _, digits := range integer.FindAllString(words.Replace(text), -1) {
		n, _ := strconv.Atoi(digits)
		all = append(all, n)
	}
	return all
}

func ownOperation(l line) request {
	return request{l.F, numbers(l.In), numbers(l.Out), l.Status == "info"}
}

// onNumbers creates a model from a store that returns its next state and its answer.
// An answer of nil is not compared.
func onNumbers(init []int, apply func(state []int, r request) (next, answer []int)) porcupine.Model {
	return porcupine.Model{
		Init: func() any { return init },
		Step: func(state, input, _ any) (bool, any) {
			r := input.(request)
			next, answer := apply(state.([]int), r)
			return r.unknown || answer == nil || slices.Equal(answer, r.out), next
		},
		Equal: func(a, b any) bool { return slices.Equal(a.([]int), b.([]int)) },
		Hash: func(state any) uint64 {
			var hash uint64
			for _, n := range state.([]int) {
				hash = (hash ^ uint64(n)) * 0x9e3779b97f4a7c15
			}
			return hash
		},
	}
}

var ownModels = map[string]porcupine.Model{
	"bank": onNumbers([]int{100, 100, 100, 100, 100}, func(state []int, r request) ([]int, []int) {
		if r.f == "read" {
			return state, state
		}
		next := slices.Clone(state)
		next[r.in[0]] -= r.in[2]
		next[r.in[1]] += r.in[2]
		return next, nil
	}),
	"log-with-checksum": onNumbers([]int{0, 0}, func(state []int, r request) ([]int, []int) {
		if r.f == "read" {
			return state, state
		}
		next := []int{state[0] + 1, (state[1]*31 + r.in[0]) % 1000003}
		return next, next[:1]
	}),
	// The state is the revision, and then the value and the revision of each of ten keys.
	"keys-with-revision": onNumbers(append([]int{1}, make([]int, 20)...), func(state []int, r request) ([]int, []int) {
		if r.f == "read" {
			return state, state
		}
		at := 1 + 2*r.in[0]
		held := state[at : at+2]
		if r.f == "get" {
			return state, []int{state[0], held[0], held[1]}
		}
		if r.f == "delete" && held[1] == 0 || r.f == "put-if" && !slices.Equal(held, r.in[2:]) {
			return state, []int{state[0], 0}
		}
		next := slices.Clone(state)
		next[0]++
		next[at], next[at+1] = 0, 0
		if r.f != "delete" {
			next[at], next[at+1] = r.in[1], next[0]
		}
		return next, []int{next[0], 1}
	}),
}
