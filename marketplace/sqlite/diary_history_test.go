package sqlite_test

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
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
	users    map[*sqlite.Store]m.ID
	subjects []m.ID
	lines    map[m.Ref]m.ID // whom each note or change is about
	notes    []m.ID
	names    map[m.ID][]string
	erased   map[m.ID]bool
	hadKey   map[*sqlite.Store]map[m.Ref]bool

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
		keeping: newKeeping(t, m.RoleLead), random: rand.New(rand.NewPCG(seed, 1)), users: map[*sqlite.Store]m.ID{},
		lines: map[m.Ref]m.ID{}, erased: map[m.ID]bool{}, hadKey: map[*sqlite.Store]map[m.Ref]bool{},
	}
	for _, s := range w.computers() {
		w.users[s] = w.person(s)
	}
	driver := m.PersonOf(do(t, w.coordinator, m.InvitePerson{Name: "Dev Driver", Org: "RXX", Roles: m.RoleVolunteer}).Refs[0])
	w.isNamed(m.TeamLead)
	w.subjects = []m.ID{w.guest, w.users[w.newHost], driver}
	w.names = map[m.ID][]string{w.subjects[1]: {"Nora Field"}, driver: {"Dev Driver"}}
	return w
}

func oneOfThem[T any](w *noteWorld, all []T) T { return all[w.random.IntN(len(all))] }

func (w *noteWorld) computers() []*sqlite.Store {
	return append([]*sqlite.Store{w.coordinator}, w.everyone...)
}

func (w *noteWorld) anyone() *sqlite.Store { return oneOfThem(w, w.computers()) }

func (w *noteWorld) excluded(s *sqlite.Store, about m.ID) bool {
	return w.users[s] == about || s == w.hana && w.hanaStopped || s == w.newHost && (!w.noraLeads || w.noraHosts && about == w.guest)
}

// try returns nothing for a command that is refused.
func (w *noteWorld) try(s *sqlite.Store, c m.Command) []m.Ref {
	r, err := s.Do(w.t.Context(), c)
	w.t.Logf("%.6s: %T%+v: %v", w.users[s], c, c, err)
	if !slices.Contains([]m.Code{m.NotAllowed, m.NotFound, m.Refused, m.Changed}, m.CodeOf(err)) {
		expect.NoError(w.t, err)
	}
	return r.Refs
}

func (w *noteWorld) write() {
	add := diary.Add{About: oneOfThem(w, w.subjects), Text: "Saxophone", Due: m.DateOf(w.c.now), Owner: w.users[w.anyone()]}
	for _, ref := range w.try(w.anyone(), add) {
		w.lines[ref] = add.About
		w.notes = append(w.notes, m.SubjectOf(ref))
	}
}

func (w *noteWorld) subjectOf(note m.ID) m.ID {
	for ref, about := range w.lines {
		if m.SubjectOf(ref) == note {
			return about
		}
	}
	return m.ID{}
}

func (w *noteWorld) change() {
	if len(w.notes) == 0 {
		return
	}
	note := oneOfThem(w, w.notes)
	changes := []m.Command{diary.HandOver{Note: note, Owner: w.users[w.anyone()]}, diary.PutOff{Note: note, Due: m.DateOf(w.c.now) + 1}}
	for _, ref := range w.try(w.anyone(), oneOfThem(w, changes)) {
		w.lines[ref] = w.subjectOf(note)
	}
}

func (w *noteWorld) rename() {
	who := oneOfThem(w, w.subjects[1:])
	name := fmt.Sprintf("Renamed %.6s %d", who, len(w.names[who]))
	w.names[who] = append(w.names[who], name)
	w.try(w.anyone(), m.RenameMember{Person: who, Name: name})
}

func (w *noteWorld) meet() { carry(w.t, w.anyone(), w.anyone()) }

// together changes who is excluded while everyone is up to date.
func (w *noteWorld) together(s *sqlite.Store, c m.Command) bool {
	w.share()
	w.checkKeys()
	defer w.share()
	return len(w.try(s, c)) > 0
}

func (w *noteWorld) stopOrResume() {
	var c m.Command = safety.StopPlacements{Subject: w.users[w.hana]}
	if w.hanaStopped {
		c = safety.ResumePlacements{Subject: w.users[w.hana], Note: "Resolved"}
	}
	expect.Equal(w.t, w.together(w.coordinator, c), true)
	w.hanaStopped = !w.hanaStopped
}

func (w *noteWorld) changeNorasRole() {
	c := m.ChangeRoles{Person: w.users[w.newHost], Org: "RXX", Roles: m.RoleHost}
	if !w.noraLeads {
		c.Roles |= m.RoleLead
	}
	if w.together(w.coordinator, c) {
		w.noraLeads = !w.noraLeads
	}
}

func (w *noteWorld) bookNora() {
	if !w.noraHosts && w.together(w.lead, m.RequestBooking{Room: w.newRoom, Arrivals: []m.ID{w.guest}, Dates: w.dates}) {
		w.noraHosts = true
		w.do(w.newHost, m.AcceptBooking{Booking: sure(w.lead.Bookings(w.t.Context(), m.BookingFilter{}))[0].Booking})
	}
}

func (w *noteWorld) addLead() {
	if len(w.everyone) < 4 {
		later := w.join("Lars Later", m.RoleLead)
		w.users[later] = w.person(later)
	}
}

func (w *noteWorld) erase() {
	var refs []m.Ref
	who := oneOfThem(w, w.subjects)
	switch who {
	case w.guest:
		refs = w.try(w.lead, m.EraseSubject{Subject: who})
	case w.users[w.newHost]:
		refs = w.try(w.newHost, m.ErasePerson{})
	default:
		refs = w.try(w.coordinator, m.ErasePerson{Person: who})
	}
	w.erased[who] = w.erased[who] || len(refs) > 0
}

func (w *noteWorld) checkKeys() {
	for _, s := range []*sqlite.Store{w.hana, w.newHost} {
		stored := sure(sqlite.StoredNotes(w.t.Context(), s))
		for ref, opens := range stored {
			if opens && !w.hadKey[s][ref] && ref.Device != s.Device() && w.excluded(s, w.lines[ref]) {
				w.t.Fatalf("%.6s got the key of %s while excluded", w.users[s], m.SubjectOf(ref))
			}
		}
		w.hadKey[s] = stored
	}
}

func (w *noteWorld) checkHomes() {
	w.c.now = w.c.now.AddDate(0, 0, 1)
	reached := map[m.ID]bool{}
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
			expect.Equal(w.t, here, !w.erased[about], "on the disk", m.SubjectOf(ref))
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
