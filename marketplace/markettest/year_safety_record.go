package markettest

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// safetyRecord is the year's own record. It comes from what people did and which entries their computers held, and never
// from what package safety says.
type safetyRecord struct {
	stops    []*stop
	hidden   map[core.ID]*colleague // whom a stop, an incident or one set of answers is about
	holdings map[core.DeviceID][]holding
	required core.Ref // the entry that requires approval, if any
	judged   int      // how many entries checkSafety has seen
	seen     func(string)
}

// stop is one that a lead made.
type stop struct {
	about   *colleague
	id      core.ID
	told    map[core.DeviceID][]core.Ref // the entries that tell each computer
	resumed []core.Ref
}

type approval struct {
	in    core.Ref
	until core.Date
}

// holding says how much of each log a computer held when it wrote its entries after some point.
type holding struct {
	after uint64
	heads map[core.DeviceID]uint64
}

func (y *year) count(what string) {
	if y.seen != nil {
		y.seen(what)
	}
}

// noteHolding comes before a computer in memory writes. For stores, see watched.
func (y *year) noteHolding(d *Device) {
	if y.safety && d.store == nil {
		y.holds(d.ID, d.replica().heads[d.ID], d.replica().heads)
	}
}

func (y *year) holds(d core.DeviceID, after uint64, heads map[core.DeviceID]uint64) {
	all := y.holdings[d]
	if len(all) > 0 && all[len(all)-1].after == after {
		all = all[:len(all)-1]
	}
	y.holdings[d] = append(all, holding{after, maps.Clone(heads)})
}

// watched notes what a store is about to receive, because it may write its duties as soon as it has.
type watched struct {
	Cluster
	y *year
}

// Exchange implements [Cluster].
func (w watched) Exchange(store, node Computer) {
	if y := w.y; y.safety {
		head, err := store.(interface {
			Length(context.Context) (uint64, error)
		}).Length(context.Background())
		if err != nil {
			y.breaks("world", "a store cannot be read: %v", err)
		}
		y.holds(store.Device(), head, y.shared.heads)
	}
	w.Cluster.Exchange(store, node)
}

// heldAny reports whether the computer that wrote an entry held any of some others at the time.
func (y *year) heldAny(wrote core.Ref, others ...core.Ref) bool {
	all := y.holdings[wrote.Device]
	i, _ := slices.BinarySearchFunc(all, wrote.Seq, func(h holding, seq uint64) int { return cmp.Compare(h.after, seq) })
	return slices.ContainsFunc(others, func(ref core.Ref) bool {
		if ref.Device == wrote.Device {
			return ref.Seq < wrote.Seq
		}
		return i > 0 && ref.Seq <= all[i-1].heads[ref.Device]
	})
}

// knew reports whether the computer that wrote an entry had been told of a stop, and not of its end.
func (y *year) knew(wrote core.Ref, s *stop) bool {
	return y.heldAny(wrote, s.told[wrote.Device]...) && !y.heldAny(wrote, s.resumed...)
}

// nextOf stands for an entry that a colleague would write now.
func (y *year) nextOf(c *colleague) core.Ref {
	y.noteHolding(c.d)
	return core.Ref{Device: c.d.ID, Seq: math.MaxUint64}
}

// stoppedNow returns the people whom a colleague's computer knows to be stopped.
func (y *year) stoppedNow(c *colleague) (people []*colleague) {
	next := y.nextOf(c)
	for _, s := range y.stops {
		if y.knew(next, s) {
			people = append(people, s.about)
		}
	}
	return people
}

// do runs a command as a store would, and records what it means for safety.
func (y *year) do(c *colleague, cmd command.Command) (command.Receipt, error) {
	if !y.safety {
		return c.d.Try(cmd)
	}
	y.noteHolding(c.d)
	guarded := cmd
	if c.d.store == nil {
		guarded = safety.Guards{}.Guard(cmd)
	}
	done, err := c.d.Try(guarded)
	if err != nil {
		if strings.Contains(core.Sentence(err), command.NotAvailable) {
			y.count("refusals")
		}
		return done, err
	}
	if resume, ok := cmd.(safety.ResumePlacements); ok {
		y.noteResumed(c, y.colleagueOf(resume.Subject), done.Refs[0])
	}
	if about, stops := y.subjectOf(cmd); about != nil && about != c {
		y.noteConcern(c, about, done.Refs)
		if stops && !slices.Contains(y.stoppedNow(c), about) {
			y.breaks("stopped", "%s’s %T has not stopped placements with %s", c.name, cmd, about.name)
		}
	}
	return done, nil
}

// subjectOf returns the colleague from whom a command's notes must be hidden, and whether it must stop placements.
func (y *year) subjectOf(cmd command.Command) (about *colleague, stops bool) {
	switch cmd := cmd.(type) {
	case safety.StopPlacements:
		if host := y.hosts[cmd.Subject]; host != nil {
			return host, true
		}
		return y.colleagueOf(cmd.Subject), true
	case safety.Report:
		if !cmd.Person.IsZero() {
			return y.colleagueOf(cmd.Person), cmd.Kind == safety.KindSafety
		}
		return cmp.Or(y.hostOf(cmd.Booking), y.offers[y.shared.pairings[cmd.Pairing]]), cmd.Kind == safety.KindSafety
	case safety.Answers:
		return y.hostOf(cmd.Booking), cmd.Safe == core.WishNo
	case bookings.CancelBooking:
		return y.hostOf(cmd.Booking), cmd.Reason == core.ReasonSafety
	case bookings.MarkLeft: // the reason counts only if they leave early
		return y.hostOf(cmd.Booking), false
	case rooms.SetListingState:
		return y.hosts[cmd.Room], false
	}
	return nil, false
}

// noteConcern records the stops, incidents and answers that a command began.
func (y *year) noteConcern(c, about *colleague, refs []core.Ref) {
	r := c.d.replica()
	for _, ref := range refs {
		id := core.SubjectOf(ref)
		if len(r.entries[id]) == 0 {
			continue
		}
		note, ok := r.entries[id][0].Fact.(*core.LeadsNoted)
		if !ok {
			continue
		}
		y.hidden[id] = about
		switch note.Topic {
		case core.NoteIncident:
			y.count("incidents")
		case core.NoteStop:
			s := &stop{about: about, id: id, told: map[core.DeviceID][]core.Ref{}}
			for _, other := range y.staff {
				if actor, _ := r.sys.ActorOf(other.d.ID); other != about && actor.Roles.Has(core.RoleLead) {
					s.told[other.d.ID] = []core.Ref{ref}
				}
			}
			y.stops = append(y.stops, s)
			y.narrate("%s stops placements with %s", c.name, about.name)
			y.count("stops")
		default:
		}
	}
}

func (y *year) noteResumed(c, about *colleague, ref core.Ref) {
	for _, s := range y.stops {
		if s.about == about && y.knew(ref, s) {
			s.resumed = append(s.resumed, ref)
		}
	}
	y.narrate("%s resumes placements with %s", c.name, about.name)
	y.count("resumptions")
}

// noteCopy records that an entry passes a stop on to computers that joined after it.
func (y *year) noteCopy(e *core.Entry) {
	note, ok := e.Fact.(*core.LeadsNoted)
	for _, s := range y.stops {
		if !ok || note.Thread != s.id || note.Of.IsZero() {
			continue
		}
		for _, c := range y.staff {
			if c != s.about && slices.Contains(note.Readers, core.NoteReader(c.d.ID[:])) {
				s.told[c.d.ID] = append(s.told[c.d.ID], e.Ref)
			}
		}
	}
}
