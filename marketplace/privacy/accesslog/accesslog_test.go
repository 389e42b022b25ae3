package accesslog_test

import (
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

var everything = accesslog.Filter{}

func TestOnlyCoordinatorsAndRegistrarsRead(t *testing.T) {
	w := newWorld(t)
	for _, c := range []*computer{w.bob, w.join("Gia Bell", "RTP", core.RoleGuardian|core.RoleHost|core.RoleVolunteer)} {
		log, err := accesslog.Read(t.Context(), c)
		expect.Equal(t, core.CodeOf(err), core.NotAllowed)
		expect.Len(t, log, 0)
	}
	expect.Equal(t, w.log(w.reg, everything), w.log(w.ann, everything))
}

func TestEventsAndFilters(t *testing.T) {
	w := newWorld(t)
	gia, hana := w.join("Gia Bell", "RTP", core.RoleGuardian), w.join("Hana Holt", "RTP", core.RoleHost)
	w.Do(w.reg, members.WithdrawInvitation{Invitation: w.Do(w.reg, members.InvitePerson{Person: gia.Person, Key: [32]byte{7}}).Refs[0]})
	w.Do(gia, guardianDetails(gia, "01632 960140", 1))
	off := guardianDetails(gia, "01632 960141", 1)
	off.Reads = false
	w.Do(gia, off)
	w.Do(w.bob, amend.EraseSubject{Subject: w.arrival("Anju")})
	w.wait(2)
	w.Do(w.reg, members.ChangeRoles{Person: w.reg.Person, Org: "RA2", Roles: core.RoleRegistrar | core.RoleLead})
	w.wait(2)
	w.Do(w.bob, accesslog.Export{File: accesslog.Packs, People: 12})
	w.Do(w.reg, members.RevokeDevice{Device: gia.Actor.Device, Reason: core.ReasonLost})
	w.Do(w.ann, amend.ErasePerson{Person: hana.Person})

	all := w.log(w.ann, everything)
	t.Log(all)
	contains(t, all, "Ann Price|Ann Price|Set up the system", "Ann Price|Bob Okafor|Invited a new member as lead at",
		"using an invitation from Ann Price", "Reg Shaw|Gia Bell|Withdrew an invitation", "Entered the guardian’s", "Changed the guardian’s",
		"Turned on the guardian’s reading", "Turned off the guardian’s reading", "Reg Shaw|Gia Bell|Removed computer "+gia.Actor.Device.String()[:8])
	for _, secret := range []string{"Anju", "Hana", "01632"} {
		expect.Equal(t, strings.Contains(all, secret), false, secret)
	}
	expect.Equal(t, w.log(w.ann, accesslog.Filter{Kind: "export"}), "Bob Okafor|12 people|Saved arrival packs\n")
	expect.Equal(t, w.log(w.ann, accesslog.Filter{Kind: "erasure"}), "Ann Price|Unnamed member "+hana.Person.String()[:6]+
		"|Erased a member’s personal details\nBob Okafor|An arrival|Erased an arrival’s personal details\n")
	day := core.DateOf(w.Now) - 2
	moved := w.log(w.ann, accesslog.Filter{From: day, To: day})
	contains(t, moved, "Reg Shaw|Reg Shaw|Changed their own roles from registrar at")
	expect.Equal(t, strings.Count(moved, "\n"), 1)
	for _, f := range []accesslog.Filter{{Kind: "role", Org: "RXX"}, {Kind: "role", Person: w.reg.Person}} {
		expect.Equal(t, w.log(w.ann, f), moved)
	}
}

func TestLettersAndIncidentsLeaveNoTrace(t *testing.T) {
	w := newWorld(t)
	hana := w.join("Hana Holt", "RTP", core.RoleHost)
	before := w.log(w.ann, everything)
	letter := w.Do(hana, members.SealLetter{Keys: [][32]byte{{9}}, Fields: map[core.Field]string{core.FieldLetterText: "A worry."}})
	w.Do(hana, erasure(letter.Refs))
	w.Do(w.bob, safety.Report{Person: hana.Person, Kind: safety.KindSafety, Text: "She locked the guest out."})
	w.Do(w.ann, safety.ResumePlacements{Subject: hana.Person, Note: "It was a mistake."})
	expect.Equal(t, w.log(w.ann, everything), before)
	expect.Equal(t, w.log(w.reg, everything), before)
}

type erasure []core.Ref

func (refs erasure) Decide(command.View) ([]core.Draft, error) {
	return []core.Draft{{Fact: &core.PartsErased{Refs: refs}}}, nil
}

func TestARegistrarCannotInferAWithdrawal(t *testing.T) {
	w := newWorld(t)
	approve := safety.Approve{People: []core.ID{w.join("Val Osei", "RTP", core.RoleVolunteer).Person}, Checks: safety.AllChecks}
	w.Do(w.bob, approve)
	before := w.log(w.reg, everything)
	contains(t, before, "Bob Okafor|Val Osei|Approved as")
	withdraw := approve
	withdraw.Withdraw = true
	w.Do(w.bob, withdraw)
	w.Do(w.bob, approve)
	expect.Equal(t, w.log(w.reg, everything), before)
	contains(t, w.log(w.ann, everything), "Bob Okafor|Val Osei|Ended approval as")
}

func TestAnApprovalNamesOnlySomeonesOwnRoles(t *testing.T) {
	w := newWorld(t)
	hana := w.join("Hana Host", "RTP", core.RoleHost)
	w.Do(w.bob, safety.Approve{People: []core.ID{hana.Person}, Checks: safety.AllChecks &^ safety.CheckHome})
	expect.Equal(t, w.log(w.ann, accesslog.Filter{Kind: "approval"}), "Bob Okafor|Hana Host|Updated the record of checks\n")
	w.Do(hana, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
	contains(t, w.log(w.ann, everything), "Hana Host|Approved as a volunteer")
}

func TestRecording(t *testing.T) {
	w := newWorld(t)
	save := func(x accesslog.Export, result error) error {
		return x.Recording(t.Context(), w.ann, func(io.Writer) error { return result })(io.Discard)
	}
	full := errors.New("the disk is full")
	expect.Equal(t, errors.Is(save(accesslog.Export{File: accesslog.Packs}, full), full), true)
	expect.NoError(t, save(accesslog.About(accesslog.SubjectAccess, w.ann.Person, w.ann.Person), nil))
	expect.NoError(t, save(accesslog.About(accesslog.SubjectAccess, w.bob.Person, w.ann.Person), nil))
	expect.Equal(t, w.log(w.ann, accesslog.Filter{Kind: "export"}),
		"Ann Price|1 person|Saved a copy of someone’s data for a subject access request\n")
}

func TestATypedNameStaysText(t *testing.T) {
	w := newWorld(t)
	w.Do(w.ann, members.InvitePerson{Name: "=1+1", Org: "RTP", Roles: core.RoleHost})
	log, err := accesslog.Read(t.Context(), w.ann)
	expect.NoError(t, err)
	var file strings.Builder
	expect.NoError(t, log.Writer("csv", "Trial", w.Now)(&file))
	contains(t, file.String(), "Date,Time,Type,Done by", "2027-03-01,", ",'=1+1,")
}

// world is a new system: Ann founded it at RA2, Bob is a lead at RTP, and Reg is a registrar at RXX.
type world struct {
	storetest.World
	ann, bob, reg *computer
}

type computer = storetest.Computer

func newWorld(t *testing.T) *world {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	w := &world{World: storetest.World{T: t, Now: time.Date(2027, time.March, 1, 9, 0, 0, 0, time.UTC), Tick: time.Minute}}
	founding := setup.Founding{System: "Trial", Person: "Ann Price", Org: "RA2", Roles: core.RoleCoordinator | core.RoleRegistrar, Rehearsal: true}
	w.ann = w.Add(setup.Found(t.Context(), t.TempDir(), ref, founding, w.Options()))
	w.bob, w.reg = w.join("Bob Okafor", "RTP", core.RoleLead), w.join("Reg Shaw", "RXX", core.RoleRegistrar)
	return w
}

func (w *world) wait(days int) { w.Now = w.Now.AddDate(0, 0, days) }

func (w *world) join(name, org string, roles core.Roles) *computer {
	w.T.Helper()
	return w.Invite(w.ann, members.InvitePerson{Name: name, Org: org, Roles: roles})
}

func (w *world) arrival(given string) core.ID {
	w.T.Helper()
	return w.Do(w.bob, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RTP", Group: "nurse", At: core.InstantOf(w.Now.AddDate(0, 2, 0)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: given, Family: "Kurian"},
	}).Began[0]
}

// alerts returns the tasks about access on a computer's Home page.
func (w *world) alerts(on *computer) (tasks []command.Task) {
	w.T.Helper()
	agenda, err := on.Agenda(w.T.Context(), today.Query{Limit: 100})
	expect.NoError(w.T, err)
	for _, t := range agenda.Tasks {
		if topic := today.KindOf(t.Kind).Topic; topic == today.TopicAccess || topic == today.TopicContact {
			tasks = append(tasks, t)
		}
	}
	return tasks
}

// isTold checks that a computer has one task of a kind, and that it contains some words.
func (w *world) isTold(on *computer, kind core.TaskKind, words ...string) (found command.Task) {
	w.T.Helper()
	all, n := w.alerts(on), 0
	for _, t := range all {
		if t.Kind == kind {
			found, n = t, n+1
		}
	}
	if n != 1 {
		w.T.Fatalf("got %d tasks of kind %s among %+v", n, kind, all)
	}
	w.T.Log(found.Title, "|", found.Detail)
	contains(w.T, found.Title+" "+found.Detail, words...)
	return found
}

func (w *world) notTold(computers ...*computer) {
	w.T.Helper()
	for _, c := range computers {
		if all := w.alerts(c); len(all) > 0 {
			w.T.Errorf("%s at %s has tasks: %+v", c.Roles, c.Org, all)
		}
	}
}

// log returns a computer's access log, an event a line.
func (w *world) log(on *computer, f accesslog.Filter) string {
	w.T.Helper()
	log, err := accesslog.Read(w.T.Context(), on)
	expect.NoError(w.T, err)
	var lines strings.Builder
	for _, e := range log.Where(f) {
		lines.WriteString(e.By + "|" + e.About + "|" + e.What + "\n")
	}
	return lines.String()
}

func contains(t *testing.T, text string, words ...string) {
	t.Helper()
	for _, want := range words {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing from:\n%s", want, text)
		}
	}
}
