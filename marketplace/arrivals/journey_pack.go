package arrivals

import (
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
)

// editsSince says which details were edited after the pack was last marked as sent, until the day of the landing. It
// compares the times of entries, so it decrypts nothing.
func (p *planner) editsSince(tick *core.StepTicked) string {
	if tick.Step != core.StepPack || tick.State != core.StepDone || p.Today > p.landing {
		return ""
	}
	sent := p.lastPack().Clock
	var all []string
	add := func(changed bool, what string) {
		if changed {
			all = append(all, what)
		}
	}
	edited, was, missed := &p.log.Edited, tick.Told, p.missedEdits()
	noted := func(pairing core.ID) bool {
		return slices.ContainsFunc(p.pairings, func(h JourneyPairing) bool {
			return h.Pairing == pairing && (h.Noted > sent.Instant() || missed && h.Noted == sent.Instant())
		})
	}
	add(packBounced(p.log), notDelivered)
	add(was.Pickup == p.told.Pickup && noted(was.Pickup), "the driver’s phone number has changed")
	add(was.Buddy == p.told.Buddy && noted(was.Buddy), "the buddy’s details have changed")
	add(p.anyBed(func(b JourneyBed) bool { return b.RentChanged > sent.Instant() }), "the rent has changed")
	add(edited.Meeter > sent && p.told.Pickup.IsZero(), "the details of who will meet them have changed")
	add(edited.Taxi > max(sent, edited.Meeter) && p.told.Pickup.IsZero(), "the taxi details have changed")
	add(edited.Flight > sent, "the flight number or terminal has changed")
	add(edited.Name > sent, "their name has been corrected")
	add(p.renamed > sent, "the name of their host, driver or a contact has been corrected")
	add(edited.Workplace > sent, "the workplace has changed")
	add(edited.Home > sent && was.OwnBed == p.told.OwnBed, "the plans for their own home have changed")
	add(edited.Numbers[core.TeamLead] > sent && was.Lead == p.told.Lead, "the recruitment lead’s phone number has changed")
	add(edited.Numbers[core.TeamPastoral] > sent && was.Pastoral == p.told.Pastoral, "the phone number for pastoral support has changed")
	add(len(all) == 0 && was == p.told && missed, "some details were changed on another computer")
	return strings.Join(all, "; ")
}

// noteName keeps the time of the latest correction to the name of anyone in the pack.
func (p *planner) noteName(person core.ID) {
	if member := p.in.System.Persons[person]; member != nil {
		p.renamed = max(p.renamed, member.Renamed)
	}
}

// EditionKey starts the tick that follows a sent pack's, and has its edition. Older versions pass over it.
const EditionKey = "pack_edition_"

// edition identifies the last edit to each detail that [core.Told] cannot repeat. It is stored, so its form must not change.
func (j *Journey) edition() string {
	if j.plan.arrival == nil {
		return ""
	}
	edited, noted := j.plan.arrival.Journey.Edited, core.Instant(0)
	if !j.told.Pickup.IsZero() {
		edited.Taxi, edited.Meeter = 0, 0
	}
	for _, h := range j.pairings {
		if h.Pairing == j.told.Pickup || h.Pairing == j.told.Buddy {
			noted += h.Noted
		}
	}
	for _, b := range j.beds {
		noted += b.RentChanged
	}
	clocks := fmt.Appendf(nil, "%d %d %d %d %d %d", noted, edited.Taxi, edited.Flight, edited.Workplace, edited.Home, edited.Numbers)
	clocks = fmt.Appendf(clocks, " %d %d", edited.Name, j.renamed)
	edition := fmt.Sprintf("%08x", crc32.ChecksumIEEE(clocks))
	if edited.Meeter == 0 {
		return edition
	}
	// Each word gets a tick, and 0.8.0 only reads the last.
	return fmt.Sprintf("%08x %s", crc32.ChecksumIEEE(fmt.Appendf(nil, "%d", edited.Meeter)), edition)
}

// missedEdits reports whether the last pack was sent from a computer that had not heard of an earlier edit.
func (p *planner) missedEdits() bool {
	sent := p.log.AfterPack(EditionKey)
	return sent != nil && !strings.HasSuffix(strings.Join(sent, " "), p.edition())
}

// toldBy returns the part that a step passes on.
func toldBy(t core.Told, step string) core.Told {
	switch step {
	case "pack_sent":
		return t
	case "manager_ready":
		return core.Told{Lands: core.StartOf(t.Lands.Date()), Start: t.Start, Manager: t.Manager}
	case "peers":
		return core.Told{Lands: core.StartOf(t.Lands.Date())}
	}
	return core.Told{}
}

// toldChanges says what is different now. A manager knew their own name and the start before these were written down.
func toldChanges(t core.Told, step string, now core.Told, inUK bool) string {
	if t == now || t.Lands.IsZero() {
		return ""
	}
	var all []string
	add := func(changed bool, what string) {
		if changed {
			all = append(all, what)
		}
	}
	was, is := t.Lands.Date(), now.Lands.Date()
	add(was != is && inUK && is != now.Start, "they are now expected on "+is.Long()+", not "+was.Long())
	add(was != is && !inUK, "the flight now lands on "+is.Long()+", not "+was.Long())
	add(was == is && !inUK && t.Lands != now.Lands, "the flight now lands at a different time")
	add(t.Airport != now.Airport, "the airport has changed")
	add(!t.Start.IsZero() && !now.Start.IsZero() && t.Start != now.Start, "they now start work on "+now.Start.Long()+", not "+t.Start.Long())
	add(step == "pack_sent" && t.Start.IsZero() && !now.Start.IsZero(), "they now start work on "+now.Start.Long())
	add(t.Bed.IsZero() && !now.Bed.IsZero(), "the bed is now confirmed")
	add(!t.Bed.IsZero() && (t.Bed != now.Bed || t.Nights != now.Nights || t.LastBed != now.LastBed || t.InAll != now.InAll), "the bed has changed")
	add(t.Bed == now.Bed && t.WayIn < now.WayIn, "there is a new address, phone number or note from the host")
	add(t.OwnBed != now.OwnBed, "the nights arranged outside Settle have changed")
	add(t.Pickup != now.Pickup || t.OwnWay != now.OwnWay, "the pickup has changed")
	add(t.Buddy != now.Buddy || t.Lead != now.Lead || t.Pastoral != now.Pastoral || !t.Manager.IsZero() && t.Manager != now.Manager,
		"the people supporting them have changed")
	return strings.Join(all, "; ")
}
