package today

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// findOutingNews never sends a guest to meet someone who is stopped.
func (r *reader) findOutingNews() {
	type audience struct {
		waiting.OutingPlan
		org string // a coordinator may not be shown other trusts' tasks
	}
	everyone := map[audience]bookings.RecordNotices{}
	for _, n := range r.rows.Outings {
		if slices.Contains(r.rows.Stopped, n.Pairing) {
			continue
		}
		with := audience{n.OutingPlan, n.Org}
		everyone[with] = append(everyone[with], n.Told())
		due := cmp.Or(n.At, startOf(n.Day))
		r.add(task{kind: waiting.TaskTellOuting, about: n.Arrival, arrival: n.Arrival, due: due, allDay: true}, func() text {
			t := r.outingText(n)
			if all := everyone[with]; len(all) > 1 {
				t.ways = append(t.ways, command.Way{Label: "Mark all " + plural.Number(len(all)) + " as told", Do: all})
			}
			return t
		})
	}
}

func (r *reader) outingText(n waiting.OutingNews) text {
	news, place := " about "+quoted(n.Title), coming.Line{Label: "Where", Value: cmp.Or(n.Place, "ask the organiser")}
	if !n.Volunteer.IsZero() && n.Place != "" {
		place.Label = "Volunteer’s note"
	} else if !n.Volunteer.IsZero() {
		place.Value = "ask the volunteer"
	}
	when := coming.Line{Label: "When", Value: n.When()}
	if n.Off {
		news, when.Label, place.Value = " not to go to "+quoted(n.Title)+" as planned", "Cancelled time", ""
	} else if n.Heard != 0 {
		news = " the new details of " + quoted(n.Title)
	}
	guest := r.ArrivalRow(n.Arrival).Personal
	lines := []coming.Line{
		when,
		{Label: "Volunteer", Value: r.PersonName(n.Volunteer)},
		place,
		{Label: "Guest’s phone", Value: guest.Phone},
		{Label: "Guest’s email", Value: guest.Email},
	}
	return text{
		title:  "Tell " + r.ArrivalName(n.Arrival) + news,
		detail: inSentences(slices.DeleteFunc(lines, func(l coming.Line) bool { return l.Value == "" })...),
		ways:   []command.Way{{Label: "Mark as told", Do: bookings.RecordNotices{n.Told()}}},
	}
}

// joinOuting adds a pairing to its outing's task of a kind. It reports whether there was one.
func (r *reader) joinOuting(p Pairing, kind core.TaskKind, due core.Instant) bool {
	if !waiting.IsOuting(p.Kind) || slices.Contains(r.rows.Frozen, p.ID) {
		return false
	}
	key := outingOf(p)
	for i := range r.tasks {
		if t := &r.tasks[i]; t.kind == kind && t.outing.Same(key) && !slices.Contains(r.rows.Frozen, t.about) {
			*t.others, t.due = append(*t.others, p.ID), min(t.due, due)
			return true
		}
	}
	return false
}

// outingOf leaves out a guest for whom there was no place, because their task gives another reason.
func outingOf(p Pairing) waiting.OutingKey {
	if p.Reason == core.ReasonTooBusy {
		return waiting.OutingKey{}
	}
	return waiting.OutingKeyOf(p.Kind, p.Offer, p.At)
}

// partyNames names everyone in a cancellation, because the outing may go ahead for the rest.
func (r *reader) partyNames(first Pairing, kind core.TaskKind, others []core.ID) string {
	names := []string{r.GuestName(first.ID, first.Arrival)}
	if kind != command.TaskSeePairing && len(others) > 0 {
		return names[0] + " and " + plural.Count(len(others), "other person", "other people")
	}
	for _, p := range r.rows.Pairings {
		if slices.Contains(others, p.ID) {
			names = append(names, r.GuestName(p.ID, p.Arrival))
		}
	}
	return plural.And(names)
}
