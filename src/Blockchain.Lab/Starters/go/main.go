// My node. Each line of standard input is an event; write one line in response.
package main

import (
	"bufio"
	"encoding/json"
	"os"
)

// Event is what happens. A field that an event does not have is 0 or empty.
type Event struct {
	Type, Kind           string
	Me, From, Clock, Who int
	All                  []int
}

// Message is what you send.
type Message struct {
	To    int    `json:"to"`
	Kind  string `json:"kind"`
	Clock int    `json:"clock"`
}

// Answer is what to do; an empty one is nothing.
type Answer struct {
	Send  []Message `json:"send,omitempty"`
	Enter bool      `json:"enter,omitempty"`
	Note  string    `json:"note,omitempty"`
}

func step(event Event) Answer {
	if event.Type == "init" {
		// Reset all state. You are event.Me; all clients are event.All.
		return Answer{}
	}
	return Answer{}
}

func main() {
	lines, answers := bufio.NewScanner(os.Stdin), json.NewEncoder(os.Stdout)
	for lines.Scan() {
		var event Event
		if err := json.Unmarshal(lines.Bytes(), &event); err != nil {
			panic(err)
		}
		if err := answers.Encode(step(event)); err != nil {
			panic(err)
		}
	}
}
