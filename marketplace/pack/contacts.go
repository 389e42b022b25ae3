package pack

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/report"
)

const pageContacts = "Useful contacts and events"

// readContacts chooses only by profession, so that a pack reveals nothing about its reader's faith or health.
func (p *Pack) readContacts(ctx context.Context, from directory.Source) error {
	d, err := from.Directory(ctx, p.Arrival.Org)
	if err == nil {
		p.contacts = d.Find(directory.Filter{From: max(p.Journey.Today, p.Arrival.At.Date()), Group: p.Arrival.Group})
		p.directory = d
	}
	for i, it := range p.contacts {
		p.contacts[i].Phone = written.WithoutMistyped(it.Phone)
	}
	return err
}

// directoryEvents returns the directory's events in the first weeks, for the calendar. Once a pack has been sent, one
// that was removed is cancelled.
func (p *Pack) directoryEvents() (all []event) {
	lands, sent := p.Arrival.At.Date(), p.firstTick(core.StepPack) >= 0
	for _, it := range p.directory.Find(directory.Filter{Category: directory.Event, All: true}) {
		if it.Past(max(p.Journey.Today, lands)) || it.Date > lands+agendaDays || it.Removed && !sent {
			continue
		}
		e := event{key: it.ID.String(), title: it.Name, day: it.Date, lastDay: it.LastDay, listed: true, cancelled: it.Removed}
		if it.Removed {
			e.title = "Local event"
		}
		all = append(all, e)
	}
	return all
}

func (d *document) usefulContacts() {
	if len(d.contacts) > 0 {
		d.fold(pageContacts, "Counselling, helplines, unions")
		d.listContacts()
	}
}

// listContacts adds the directory's entries in some categories, or in all of them if none is given.
func (d *document) listContacts(only ...directory.Category) {
	for i, it := range d.contacts {
		if only != nil && !slices.Contains(only, it.Category) {
			continue
		}
		if i == 0 || it.Category != d.contacts[i-1].Category {
			d.heading = it.Category.Label()
			d.say(it.Category.Advice())
		}
		d.stress(it.Name)
		d.say(it.Description, strings.Join(it.Contacts(), " · "))
	}
}

// forPDF replaces the directory's and volunteers' words that a PDF cannot show. One name in Tamil must not stop every pack.
func (p *Pack) forPDF() *Pack {
	unprintable := func(text string) bool { return report.Unprintable(report.Report{Title: greeting + " " + text}) != "" }
	plain := *p
	plain.contacts = slices.Clone(p.contacts)
	plain.Arrival.Pairings = slices.Clone(p.Arrival.Pairings)
	var texts []*string
	for i := range plain.Arrival.Pairings {
		texts = append(texts, &plain.Arrival.Pairings[i].OfferNote)
	}
	for i := range plain.contacts {
		it := &plain.contacts[i]
		texts = append(texts, &it.Name, &it.Description, &it.Times, &it.Address, &it.Phone, &it.Email, &it.Website)
	}
	for _, text := range texts {
		if !unprintable(*text) {
			continue
		}
		words := strings.Fields(*text)
		for j := range words {
			if unprintable(words[j]) {
				words[j] = "[…]"
			}
		}
		*text = strings.Join(words, " ")
	}
	return &plain
}
