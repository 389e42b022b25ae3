package sqlite_test

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

var diaryHistories = flag.Uint64("diaries", 0, "how many histories TestDiaryHistories plays")

// noteWorld is a plain model of who is excluded from notes. Notes, renames and erasures are written offline. A booking,
// stop or new role is shared at once, because no computer can apply one that it has not received.
type noteWorld struct {
	*keeping
	random   *rand.Rand
	users    map[*sqlite.Store]core.ID
	subjects []core.ID
	lines    map[core.Ref]core.ID // whom each note or change is about
	notes    []core.ID
	names    map[core.ID][]string
	erased   map[core.ID]bool
	hadKey   map[*sqlite.Store]map[core.Ref]bool

	noraLeads, noraHosts, hanaStopped bool
}

// Nobody gets a note's key while excluded, every due note reaches a Home, and erasure leaves no note or name on any disk.
func TestDiaryHistories(t *testing.T) {
	for seed := range cmp.Or(*diaryHistories, expect.Rounds[uint64](10)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			w := newNoteWorld(t, seed)
			events := []func(){
				w.write, w.write, w.write, w.write, w.change, w.change, w.rename, w.meet, w.meet,
				w.stopOrResume, w.changeNorasRole, w.bookNora, w.addLead,
			}
			for step := range 24 {
				oneOfThem(w, events)()
				if step == 14 || step == 20 {
					w.erase()
				}
				w.checkKeys()
			}
			w.share()
			w.checkKeys()
			w.checkHomes()
			w.checkErased()
		})
	}
}

func newNoteWorld(t *testing.T, seed uint64) *noteWorld {
	w := &noteWorld{
		keeping: newKeeping(t, core.RoleLead), random: rand.New(rand.NewPCG(seed, 1)), users: map[*sqlite.Store]core.ID{},
		lines: map[core.Ref]core.ID{}, erased: map[core.ID]bool{}, hadKey: map[*sqlite.Store]map[core.Ref]bool{},
	}
	for _, s := range w.computers() {
		w.users[s] = w.person(s)
	}
	driver := core.PersonOf(do(t, w.coordinator, members.InvitePerson{Name: "Dev Driver", Org: "RXX", Roles: core.RoleVolunteer}).Refs[0])
	w.isNamed(core.TeamLead)
	w.subjects = []core.ID{w.guest, w.users[w.newHost], driver}
	w.names = map[core.ID][]string{w.subjects[1]: {"Nora Field"}, driver: {"Dev Driver"}}
	return w
}

func oneOfThem[T any](w *noteWorld, all []T) T { return all[w.random.IntN(len(all))] }

func (w *noteWorld) computers() []*sqlite.Store {
	return append([]*sqlite.Store{w.coordinator}, w.everyone...)
}

func (w *noteWorld) anyone() *sqlite.Store { return oneOfThem(w, w.computers()) }

func (w *noteWorld) excluded(s *sqlite.Store, about core.ID) bool {
	return w.users[s] == about || s == w.hana && w.hanaStopped || s == w.newHost && (!w.noraLeads || w.noraHosts && about == w.guest)
}

// try returns nothing for a command that is refused.
func (w *noteWorld) try(s *sqlite.Store, c command.Command) []core.Ref {
	r, err := s.Do(w.t.Context(), c)
	w.t.Logf("%.6s: %T%+v: %v", w.users[s], c, c, err)
	if !slices.Contains([]core.Code{core.NotAllowed, core.NotFound, core.Refused, core.Changed}, core.CodeOf(err)) {
		expect.NoError(w.t, err)
	}
	return r.Refs
}

func (w *noteWorld) write() {
	add := diary.Add{About: oneOfThem(w, w.subjects), Text: "Saxophone", Due: core.DateOf(w.c.now), Owner: w.users[w.anyone()]}
	for _, ref := range w.try(w.anyone(), add) {
		w.lines[ref] = add.About
		w.notes = append(w.notes, core.SubjectOf(ref))
	}
}

func (w *noteWorld) subjectOf(note core.ID) core.ID {
	for ref, about := range w.lines {
		if core.SubjectOf(ref) == note {
			return about
		}
	}
	return core.ID{}
}

func (w *noteWorld) change() {
	if len(w.notes) == 0 {
		return
	}
	note := oneOfThem(w, w.notes)
	changes := []command.Command{diary.HandOver{Note: note, Owner: w.users[w.anyone()]}, diary.PutOff{Note: note, Due: core.DateOf(w.c.now) + 1}}
	for _, ref := range w.try(w.anyone(), oneOfThem(w, changes)) {
		w.lines[ref] = w.subjectOf(note)
	}
}

func (w *noteWorld) rename() {
	who := oneOfThem(w, w.subjects[1:])
	name := fmt.Sprintf("Renamed %.6s %d", who, len(w.names[who]))
	w.names[who] = append(w.names[who], name)
	w.try(w.anyone(), members.RenameMember{Person: who, Name: name})
}

func (w *noteWorld) meet() { carry(w.t, w.anyone(), w.anyone()) }

// together changes who is excluded while everyone is up to date.
func (w *noteWorld) together(s *sqlite.Store, c command.Command) bool {
	w.share()
	w.checkKeys()
	defer w.share()
	return len(w.try(s, c)) > 0
}

func (w *noteWorld) stopOrResume() {
	var c command.Command = safety.StopPlacements{Subject: w.users[w.hana]}
	if w.hanaStopped {
		c = safety.ResumePlacements{Subject: w.users[w.hana], Note: "Resolved"}
	}
	expect.Equal(w.t, w.together(w.coordinator, c), true)
	w.hanaStopped = !w.hanaStopped
}

func (w *noteWorld) changeNorasRole() {
	c := members.ChangeRoles{Person: w.users[w.newHost], Org: "RXX", Roles: core.RoleHost}
	if !w.noraLeads {
		c.Roles |= core.RoleLead
	}
	if w.together(w.coordinator, c) {
		w.noraLeads = !w.noraLeads
	}
}

func (w *noteWorld) bookNora() {
	if !w.noraHosts && w.together(w.lead, bookings.RequestBooking{Room: w.newRoom, Arrivals: []core.ID{w.guest}, Dates: w.dates}) {
		w.noraHosts = true
		w.do(w.newHost, bookings.AcceptBooking{Booking: sure(w.lead.Bookings(w.t.Context(), bookings.BookingFilter{}))[0].Booking})
	}
}

func (w *noteWorld) addLead() {
	if len(w.everyone) < 4 {
		later := w.join("Lars Later", core.RoleLead)
		w.users[later] = w.person(later)
	}
}

func (w *noteWorld) erase() {
	var refs []core.Ref
	who := oneOfThem(w, w.subjects)
	switch who {
	case w.guest:
		refs = w.try(w.lead, amend.EraseSubject{Subject: who})
	case w.users[w.newHost]:
		refs = w.try(w.newHost, amend.ErasePerson{})
	default:
		refs = w.try(w.coordinator, amend.ErasePerson{Person: who})
	}
	w.erased[who] = w.erased[who] || len(refs) > 0
}

func (w *noteWorld) checkKeys() {
	for _, s := range []*sqlite.Store{w.hana, w.newHost} {
		stored := sure(sqlite.StoredNotes(w.t.Context(), s))
		for ref, opens := range stored {
			if opens && !w.hadKey[s][ref] && ref.Device != s.Device() && w.excluded(s, w.lines[ref]) {
				w.t.Fatalf("%.6s got the key of %s while excluded", w.users[s], core.SubjectOf(ref))
			}
		}
		w.hadKey[s] = stored
	}
}

func (w *noteWorld) checkHomes() {
	w.c.now = w.c.now.AddDate(0, 0, 1)
	reached := map[core.ID]bool{}
	for _, s := range w.computers() {
		for _, task := range sure(s.Agenda(w.t.Context(), today.Query{Every: true, Limit: 100})).Tasks {
			if strings.Contains(task.Detail, "Saxophone") && !w.excluded(s, task.About) {
				reached[task.Ways()[0].Do.(diary.MarkDone).Note] = true
			}
		}
	}
	for _, note := range w.notes {
		expect.Equal(w.t, reached[note], !w.erased[w.subjectOf(note)], "on a reader's Home", note)
	}
}

func (w *noteWorld) checkErased() {
	for _, s := range w.computers() {
		stored := sure(sqlite.StoredNotes(w.t.Context(), s))
		for ref, about := range w.lines {
			_, here := stored[ref]
			expect.Equal(w.t, here, !w.erased[about], "on the disk", core.SubjectOf(ref))
		}
		text := sure(sqlite.StoredText(w.t.Context(), s))
		w.wantNone("plain text", text, "Saxophone")
		for who, names := range w.names {
			if w.erased[who] {
				w.wantNone("erased names", text+w.keys(s), names...)
			} else {
				expect.Equal(w.t, strings.Contains(text, names[0]), true, "a name that is kept")
			}
		}
	}
}
