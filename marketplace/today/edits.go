package today

import (
	"cmp"
	"fmt"
	"strings"

	"settle.example/settle/marketplace/command"
)

// findReplacedEdits finds the reader's changes that someone replaced without having seen them.
func (r *reader) findReplacedEdits() {
	for _, e := range r.rows.Edits {
		t := task{kind: command.TaskSeeReplaced, about: cmp.Or(e.Room, e.Offer, e.Arrival), arrival: e.Arrival}
		if !e.Room.IsZero() {
			t.kind = command.TaskSeeRoomReplaced
		} else if !e.Offer.IsZero() {
			t.kind = command.TaskSeeOfferReplaced
		}
		r.add(t, func() text { return r.replacedText(e) })
	}
}

func (r *reader) replacedText(e ReplacedEdit) text {
	record := "a listing"
	if !e.Arrival.IsZero() {
		record = "the details for " + r.ArrivalName(e.Arrival)
	} else if e.Title != "" {
		record = quoted(e.Title)
	}
	title := fmt.Sprintf("You and %s both changed %s", r.nameOf(e.By), record)
	kept := "Their change was made later, so it replaced yours."
	if e.By == r.me.Person {
		title, kept = fmt.Sprintf("You changed %s on 2 different computers", record), "The later change was kept."
	}
	t := text{title: title, detail: sentences("The 2 computers were not connected to each other at the time.", kept,
		"Check that these details are correct: "+e.Fields+".")}
	if len(e.LostNeeds) > 0 {
		t.detail += " These needs were replaced: “" + strings.Join(e.LostNeeds, "”, “") + "”. If they still apply, edit the guest’s details to add them."
	}
	return t
}
