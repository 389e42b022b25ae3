package command

import "settle.example/settle/marketplace/core"

// Task is one thing that needs this person.
type Task struct {
	Kind    core.TaskKind
	About   core.ID      // the booking, arrival, room, pairing
	Due     core.Instant // deadline; zero when there is none
	Title   string       // a sentence: "Amara asks for your room from 7 December to 4 January"
	Detail  string
	Also    string // what else is missing, in a sentence
	Why     string // the explanation, for a reader who asks for it
	Overdue bool
	Outing  bool       `json:"-"` // it also covers other people on the same outing
	ForHost bool       `json:"-"` // the reader records a host's answer to a change
	Host    core.ID    `json:"-"` // who to approve, if About is their room
	Quiet   Quiet      `json:",omitempty"`
	Short   ShortWords `json:"-"`
	ways    *[]Way     // a pointer, so that tasks can be compared
}

// ShortWords is a task's wording beside a button that opens the rest. An empty field leaves the usual words.
type ShortWords struct{ Title, Detail, Button string }

// Quiet is why a task is left off Home and out of its counts. It is empty for a task to do now.
type Quiet string

// Ways returns the commands that resolve the task, the best first.
func (t *Task) Ways() []Way {
	if t.ways == nil {
		return nil
	}
	return *t.ways
}

// MendedBy sets the commands that resolve the task.
func (t *Task) MendedBy(ways []Way) {
	t.ways = nil
	if len(ways) > 0 {
		t.ways = &ways
	}
}

// The reasons for a task to be quiet.
const (
	QuietCovered Quiet = "covered" // another task answers it
	QuietNotYet  Quiet = "not_yet" // it cannot be done yet, or is waiting for someone
	QuietOld     Quiet = "old"     // it is routine, and long past its day
)
