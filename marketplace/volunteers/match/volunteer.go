package match

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// A volunteer is asked at most maxAsks times in askWindow.
const (
	maxAsks   = 3
	askWindow = 14 * day
)

// volunteer includes what the current proposal or command would add to their commitments and asks.
type volunteer struct {
	*volunteers.Volunteer
	name         string
	words        []string // of the name
	asks         []ask    // within askWindow
	excess       []core.ID
	acceptedLast bool
	load         []*applicant // whom the current proposal gives them
}

// ask is one request.
type ask struct {
	pairing, offer, arrival core.ID
	at, sent                core.Instant
}

// repeats reports whether two requests count as one: the same person again, or a car full asked for together.
func (a *ask) repeats(other *ask) bool {
	sameTrip := !a.at.IsZero() && a.at == other.at && max(a.sent-other.sent, other.sent-a.sent) < day
	return a.offer == other.offer && (a.arrival == other.arrival || sameTrip)
}

func repeatsAny(asks []ask, next *ask) bool {
	return slices.ContainsFunc(asks, func(a ask) bool { return a.repeats(next) })
}

func countAsks(asks []ask) (n int) {
	for i := range asks {
		if !repeatsAny(asks[:i], &asks[i]) {
			n++
		}
	}
	return n
}

func allowsAnother(asks []ask, next ask) bool {
	return len(asks) < maxAsks || repeatsAny(asks, &next) || countAsks(asks) < maxAsks
}

func sentAfter(asks []ask, at core.Instant) []ask {
	return slices.DeleteFunc(asks, func(a ask) bool { return a.sent <= at })
}

func (r *roster) volunteer(person core.ID) *volunteer {
	if w := r.volunteers[person]; w != nil {
		return w
	}
	read, err := volunteers.VolunteerOf(r, person)
	if !r.succeeded(err) {
		read = &volunteers.Volunteer{Person: person}
	}
	w := &volunteer{Volunteer: read, name: r.personName(person)}
	w.words, r.volunteers[person] = nameWords(w.name), w
	var answered core.Instant
	for _, o := range w.Offers {
		for _, p := range o.Pairings {
			w.asks = append(w.asks, ask{p.ID, o.ID, p.Facts.Arrival, p.Facts.At, p.AskedAt})
			if p.AnsweredAt > answered {
				answered, w.acceptedLast = p.AnsweredAt, p.State != core.PairingDeclined
			}
		}
	}
	w.findExcess()
	w.asks = sentAfter(w.asks, r.now-askWindow)
	return w
}

// findExcess lists the requests beyond maxAsks, which computers can send while cut off. All of them pick the same ones.
func (w *volunteer) findExcess() {
	slices.SortFunc(w.asks, func(a, b ask) int {
		return cmp.Or(cmp.Compare(a.sent, b.sent), slices.Compare(a.pairing[:], b.pairing[:]))
	})
	var counted []ask
	for _, a := range w.asks {
		if counted = sentAfter(counted, a.sent-askWindow); allowsAnother(counted, a) {
			counted = append(counted, a)
		} else {
			w.excess = append(w.excess, a.pairing)
		}
	}
}

// reserve counts a request that is not written yet.
func (o *offer) reserve(s *seeker) {
	c := s.wanted
	c.Offer = o.ID
	o.by.Commitments, o.by.asks = append(o.by.Commitments, c), append(o.by.asks, s.askOf(o))
}

// release undoes reserve.
func (o *offer) release(s *seeker) {
	w := o.by
	w.Commitments = slices.DeleteFunc(w.Commitments, func(c volunteers.Commitment) bool { return c.Pairing.IsZero() && c.Arrival == s.ID })
	w.asks = slices.DeleteFunc(w.asks, func(a ask) bool { return a.pairing.IsZero() && a.arrival == s.ID })
}

// Workload is how much a volunteer has taken on.
type Workload struct {
	volunteers.VolunteerProfile
	Person      core.ID
	Name        string
	Supporting  int    // the most people at one time, from now on
	Asked       int    // requests in the last 14 days
	AskedEnough bool   // so Settle will not ask them again yet
	Phone       string // their own number, or else the one they last gave for a pack, if it can be read here

	Clashes []Clash
}

// Clash is accepted one-off help that does not fit with the rest. Two computers may each have accepted something, or a
// guest's plans may have changed since.
type Clash struct {
	volunteers.Commitment
	Why volunteers.Clash // ClashElsewhere or ClashFull
	At  core.Instant     // of the help
}

// clashesAfter blames whichever was accepted later.
func (w *volunteer) clashesAfter(now core.Instant) (all []Clash) {
	pairings := map[core.ID]pairing{}
	for _, o := range w.Offers {
		for _, p := range o.Pairings {
			pairings[p.ID] = pairing{p, o}
		}
	}
	coming := slices.DeleteFunc(w.Accepted(core.ID{}), func(c volunteers.Commitment) bool {
		return !c.Kind.OneOff() || c.Kind.Latest(pairings[c.Pairing].Facts.At) <= now
	})
	slices.SortStableFunc(coming, func(a, b volunteers.Commitment) int {
		return cmp.Compare(pairings[a.Pairing].AnsweredAt, pairings[b.Pairing].AnsweredAt)
	})
	var unlimited volunteers.Volunteer // the limit has its own warning
	var held []volunteers.Commitment
	for _, c := range coming {
		if why := unlimited.ClashWith(pairings[c.Pairing].offer, &c, held); why != volunteers.NoClash {
			all = append(all, Clash{c, why, pairings[c.Pairing].Facts.At})
		} else {
			held = append(held, c)
		}
	}
	return all
}

// OverLimit reports whether they support more people than they want to, for example after lowering their limit.
func (w *Workload) OverLimit() bool { return w.Limit > 0 && w.Supporting > w.Limit }

// WorkloadOf describes a volunteer. Zero is the user.
func WorkloadOf(v command.View, person core.ID) (Workload, error) {
	if me := v.Actor(); !person.IsZero() && person != me.Person && !visibility.Matches.OpenTo(me.Roles) {
		return Workload{}, visibility.Matches.Refusal()
	}
	return withRoster(v, func(r *roster) (Workload, error) {
		w := r.volunteer(cmp.Or(person, r.Actor().Person))
		load := Workload{VolunteerProfile: w.VolunteerProfile, Person: w.Person, Name: w.name, Asked: countAsks(w.asks)}
		load.AskedEnough, load.Clashes = load.Asked >= maxAsks, w.clashesAfter(r.now)
		load.Away = slices.DeleteFunc(load.Away, func(away core.Range) bool { return away.To <= r.today })
		load.Supporting = volunteers.MostPeople(w.Accepted(core.ID{}), core.Span{From: r.now, Until: never})
		var latest core.Instant
		for _, o := range w.Offers {
			for _, p := range o.Pairings {
				if p.NotedAt <= latest {
					continue
				}
				if d, err := volunteers.ReadPairingDetails(r.Opened, p.DetailsIn()); r.succeeded(err) && d.VolunteerPhone != "" {
					latest, load.Phone = p.NotedAt, d.VolunteerPhone
				}
			}
		}
		contact, err := members.ContactOf(v, w.Person)
		load.Phone = cmp.Or(contact.Phone, load.Phone)
		return load, err
	})
}

// EditProfile changes part of a volunteer's stored profile, and so keeps what has changed elsewhere since it was read.
type EditProfile struct {
	Person core.ID
	Edit   func(*volunteers.VolunteerProfile)
	Block  []core.Range // nights to block in all their rooms, apart from those that are booked
}

// Decide implements [command.Command].
func (c EditProfile) Decide(v command.View) ([]core.Draft, error) {
	w, err := volunteers.VolunteerOf(v, c.Person)
	if err != nil {
		return nil, err
	}
	c.Edit(&w.VolunteerProfile)
	commands := []command.Command{volunteers.DescribeVolunteer{Person: c.Person, Profile: w.VolunteerProfile}}
	offered, err := RoomsOf(v, c.Person)
	if err != nil {
		return nil, err
	}
	for _, r := range offered {
		var free []core.Range
		for _, nights := range c.Block {
			nights.From = max(nights.From, core.DateOf(v.Now()))
			free = append(free, r.FreeRanges(nights)...)
		}
		if len(free) > 0 {
			commands = append(commands, rooms.BlockDates{Room: r.ID, Ranges: free})
		}
	}
	return command.Batch{Commands: commands}.Decide(v)
}

// RoomsOf returns the rooms that a volunteer still offers as a host. Zero is the user.
func RoomsOf(v command.View, person core.ID) (rooms []*core.Room, _ error) {
	ids, err := v.Index().RoomsOf(cmp.Or(person, v.Actor().Person))
	for _, id := range ids {
		r, err := v.Room(id)
		if err != nil {
			return nil, err
		}
		if r.State != core.RoomRetired {
			rooms = append(rooms, r)
		}
	}
	return rooms, err
}
