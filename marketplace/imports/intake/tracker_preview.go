package intake

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// TrackerCounts counts the records that an import adds, and those that it changes.
type TrackerCounts struct {
	Guests, Hosts, Rooms int
	Stays                int // with hosts
	OtherStays           int // such as hotels
	Changed              int
	Requested            int // of the stays, those that a host must still answer
}

// Total is zero if the import changes no record.
func (c TrackerCounts) Total() int {
	return c.Guests + c.Hosts + c.Rooms + c.Stays + c.OtherStays + c.Changed
}

// String returns words such as "10 guests, 4 hosts, 4 rooms and 7 stays".
func (c TrackerCounts) String() string {
	var parts []string
	for _, part := range []struct {
		count int
		noun  string
	}{{c.Guests, "guest"}, {c.Hosts, "host"}, {c.Rooms, "room"}, {c.Stays + c.OtherStays, "stay"}, {c.Changed, "change"}} {
		if part.count > 0 {
			parts = append(parts, plural.Of(part.count, part.noun))
		}
	}
	return cmp.Or(plural.And(parts), "nothing new")
}

// Counts returns what the import would do.
func (t *Tracker) Counts() TrackerCounts { return t.planned }

// count finishes the dry run.
func (t *Tracker) count(ctx context.Context, store Store) error {
	history, err := t.planHistory(ctx, store)
	if err != nil {
		return err
	}
	stays, err := t.planStays(ctx, store)
	if err != nil {
		return err
	}
	others, err := t.planOtherStays(ctx, store)
	if err != nil {
		return err
	}
	t.askAsPlanned(stays.Plan)
	for _, text := range stays.Cautions {
		t.note("%s", text)
	}
	t.Changes = slices.Concat(t.Changes, stays.Changes, others.Changes)

	hosts, rooms := t.planHosts(), t.planRooms()
	n := TrackerCounts{Changed: len(t.Changes)}
	n.Guests = countWhere(t.guests, func(g *trackedGuest) bool { return g.isNew })
	n.Hosts = countWhere(t.hostsInUse(), func(h *trackedHost) bool { return h.member == nil })
	n.Rooms = countWhere(t.roomsInUse(), func(r *trackedRoom) bool { return r.stored == nil })
	n.Changed += len(hosts.Commands) - n.Hosts + len(rooms.Commands) - n.Rooms
	n.Stays = countWhere(t.stays, func(s *trackedStay) bool { return s.isAdded && s.kind == withHost })
	n.Requested = countWhere(t.stays, t.isOnlyRequested)
	for _, s := range t.stays {
		if s.isAdded && s.kind != withHost {
			n.OtherStays += len(s.guests)
		}
	}
	if history != nil {
		n.Stays += history.Accepted()
	}

	t.planned = n
	t.steps = n.Total() + len(t.planChecks().Commands)
	t.describeStays()
	return nil
}

func countWhere[T any](all []T, counts func(T) bool) int {
	n := 0
	for _, each := range all {
		if counts(each) {
			n++
		}
	}
	return n
}

// isOnlyRequested reports whether a future stay cannot be confirmed yet.
func (t *Tracker) isOnlyRequested(s *trackedStay) bool {
	if !s.isAdded || s.kind != withHost || s.nights.From < t.today {
		return false
	}
	return s.host.isStopped || t.isUnconfirmed(s)
}

// describeStays says what was assumed about the stays that are added, and who hears of them.
func (t *Tracker) describeStays() {
	told := map[*trackedHost]bool{}
	for _, s := range t.stays {
		if !s.isAdded {
			continue
		}
		if s.isOpenEnded {
			t.remark(s.origin, "This stay has no leaving date, so Settle has used “"+s.nights.To.Long()+"”. Importing again will not extend it.")
		}
		if s.kind == withHost && s.host.isStopped && s.nights.To > t.today {
			t.remark(s.origin, "“"+s.host.name+"” is not available as a host, so this guest needs another room. Check Home after the import.")
		}
		if s.kind == withHost && s.nights.From >= t.today {
			told[s.host] = true
		}
	}

	isWaiting := slices.ContainsFunc(t.Unanswered(), func(q TrackerQuestion) bool { return q.Field == AskChecked })
	if n := t.planned.Requested; n > 0 && !isWaiting {
		t.note("%s, because the host is not approved or has not agreed. A request expires if nobody answers it.",
			plural.Count(n, "future stay will only be a request", "future stays will only be requests"))
	}
	if len(told) > 0 {
		t.note("%s about a future stay, by email if Settle has their address.", plural.Count(len(told), "host will be told", "hosts will be told"))
	}
}

// StayPreview is one line of "Is this right?". A guest has one for each stay, or one without a place.
type StayPreview struct {
	Guest  string
	Place  string
	Nights core.Range
	Cost   string
	Buddy  string
	Status string
}

// Stays returns the guests in the order of the file.
func (t *Tracker) Stays() []StayPreview {
	ofGuest := map[*trackedGuest][]*trackedStay{}
	for _, s := range t.stays {
		for _, g := range s.guests {
			ofGuest[g] = append(ofGuest[g], s)
		}
	}

	var all []StayPreview
	for _, g := range t.guests {
		line := StayPreview{Guest: cmp.Or(nameOf(&g.imported.Personal), g.name), Buddy: g.imported.Personal.Buddy}
		stays := ofGuest[g]
		if len(stays) == 0 {
			line.Place, line.Status = "No bed yet", g.status()
			if g.hasOwnHome || g.hasLeft(t.today) {
				line.Place = "Own home"
			}
			all = append(all, line)
		}
		slices.SortStableFunc(stays, func(a, b *trackedStay) int { return cmp.Compare(a.nights.From, b.nights.From) })
		for _, s := range stays {
			line.Place, line.Cost = t.placeAndCost(s, g)
			line.Nights, line.Status = s.nights, t.statusOf(s)
			all = append(all, line)
		}
	}
	return all
}

// notImported is the status of a refused guest or stay.
const notImported = "Not imported"

func (g *trackedGuest) status() string {
	switch {
	case g.refusal != "":
		return notImported
	case g.isNew:
		return "New"
	}
	return "Already in Settle"
}

func (t *Tracker) placeAndCost(s *trackedStay, g *trackedGuest) (place, cost string) {
	if s.kind != withHost {
		if s.refusal != "" {
			return guests.OtherPlace{Address: s.place}.Name(), ""
		}
		other := t.placeOf(s, g)
		return other.Name(), other.Price()
	}

	place = cmp.Or(s.mention.name, s.place)
	if s.host != nil {
		place = s.host.name
	}
	if s.room != nil && s.room.name != "" && len(s.host.rooms) > 1 {
		place += " (" + s.room.name + ")"
	}
	if s.week == 0 {
		return place, ""
	}
	parts := []string{s.week.Week()}
	if len(s.guests) > 1 {
		parts = append(parts, "shared")
	}
	if s.payer != core.PayerUnset {
		parts = append(parts, "paid by the "+guests.PayerCodes[s.payer])
	}
	return place, strings.Join(parts, ", ")
}

func (t *Tracker) statusOf(s *trackedStay) string {
	switch {
	case s.refusal != "":
		return notImported
	case !s.isAdded && !s.isHistory(t.today):
		return "Already in Settle"
	case s.nights.To <= t.today:
		return "Finished"
	case s.isOpenEnded:
		return "End date guessed"
	case s.nights.From < t.today:
		return "Staying"
	case t.isOnlyRequested(s):
		return "To be requested"
	}
	return "To come"
}

// HostPreview is a host in "Is this right?".
type HostPreview struct {
	Name    string
	Address string
	IsNew   bool
	Unpaid  core.Pence // for the nights that the import adds, up to today, before any limit on what the trust pays
}

// Hosts returns the hosts in the order of the file.
func (t *Tracker) Hosts() []HostPreview {
	var all []HostPreview
	for _, h := range t.hostsInUse() {
		host := HostPreview{Name: h.name, IsNew: h.member == nil}
		for _, room := range h.rooms {
			host.Address = cmp.Or(host.Address, room.home.String(), room.home.outcode, room.place.Outcode)
		}
		for _, s := range h.stays {
			unpaid := s.nights.Clip(core.Range{From: max(t.paidUntil, s.bookFrom), To: t.today})
			if s.isAdded && t.goesToFinance(s) && unpaid.Nights() > 0 {
				host.Unpaid += core.Rent(s.week, unpaid.Nights())
			}
		}
		all = append(all, host)
	}
	return all
}

// Use says in a few words what becomes of the column.
func (c TrackerColumn) Use() string {
	switch {
	case c.NeverKept != "" && c.Detail == "":
		return "Dropped, because Settle never keeps " + string(c.NeverKept)
	case c.Field != "" && c.IsOwn:
		return labelOf(TrackerColumns, c.Field) + ", and kept as your own column"
	case c.Field != "":
		return labelOf(TrackerColumns, c.Field)
	case c.IsOwn:
		return "Kept as your own column"
	}
	return cmp.Or(c.Detail, "Not used")
}
