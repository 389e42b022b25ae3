package growth_test

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/replica/replicatest"
)

// now is just before the first landing in the lists.
var now = time.Date(2026, time.November, 24, 9, 0, 0, 0, time.UTC)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// computer is a data folder and the settlectl that opens it.
type computer struct {
	b            *testing.B
	program, dir string
	now          time.Time
}

func (c computer) command(args ...string) *exec.Cmd {
	return exec.Command(c.program, append([]string{"--data", c.dir, "--now", c.now.Format(time.RFC3339), "--json"}, args...)...)
}

// run returns the processor time of one command.
func (c computer) run(args ...string) time.Duration {
	const partlyDone = 4 // some rooms are over the cap, and some packs lack details
	var said bytes.Buffer
	cmd := c.command(args...)
	cmd.Stderr = &said
	if err := cmd.Run(); err != nil && cmd.ProcessState.ExitCode() != partlyDone {
		c.b.Fatalf("%v: %v\n%s", args, err, &said)
	}
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
}

// interrupt presses Ctrl+C some time into a command, and returns how long it then took to end.
func (c computer) interrupt(after time.Duration, args ...string) time.Duration {
	cmd := c.command(args...)
	must(0, cmd.Start())
	start := time.Now()
	defer time.AfterFunc(after, func() { _ = cmd.Process.Signal(os.Interrupt) }).Stop()
	_ = cmd.Wait() // the exit code depends on how far it got
	return time.Since(start) - after
}

const leadsEveryone = "coordinator,registrar,lead"

func found(b *testing.B, program, roles string) computer {
	c := computer{b, program, b.TempDir(), now}
	c.run("found", "--system=Trial", "--org=RA2", "--person=Alex Example", "--roles", roles, "--rehearsal")
	c.run("approvals", "--require=no") // the last release lacks found's option
	return c
}

func (c computer) copyFor(program string) computer {
	other := computer{c.b, program, c.b.TempDir(), c.now}
	must(0, os.CopyFS(other.dir, os.DirFS(c.dir)))
	return other
}

// shareWith gives a copy of this folder, which an earlier release runs, the same entries.
func (c computer) shareWith(other computer) {
	bundle := filepath.Join(c.b.TempDir(), "all.settle")
	c.run("bundle", "export", bundle)
	c.withStore(func(s *sqlite.Store) {
		_, key, err := s.Identity(c.b.Context())
		replicatest.RewriteAsVersion1(c.b, bundle, must(key, err))
	})
	other.run("bundle", "import", bundle)
}

func (c computer) withStore(use func(*sqlite.Store)) {
	s := must(sqlite.Open(c.b.Context(), c.dir, sqlite.Options{Now: func() time.Time { return c.now }}))
	use(s)
	must(0, s.Close())
}

// repeated writes copies of a trial list, each with its own references and names, and returns the file's path.
func repeated(b *testing.B, list string, copies int) string {
	reader := csv.NewReader(bytes.NewReader(must(os.ReadFile(filepath.Join(os.Getenv("TRIAL"), list)))))
	reader.Comment = '#'
	rows := must(reader.ReadAll())
	all := [][]string{rows[0]}
	for n := range copies {
		for _, row := range rows[1:] {
			row = slices.Clone(row)
			for i, heading := range rows[0] {
				if heading == "ref" || heading == "family_name" {
					row[i] += string(rune('a' + n))
				}
			}
			all = append(all, row)
		}
	}
	var out bytes.Buffer
	must(0, csv.NewWriter(&out).WriteAll(all))
	path := filepath.Join(b.TempDir(), list)
	must(0, os.WriteFile(path, out.Bytes(), 0o600))
	return path
}

func (c computer) importLists(copies int) {
	c.run("import", "rooms", repeated(c.b, "rooms.csv", copies), "--all", "supply=home", "--unavailable", repeated(c.b, "rooms_unavailable.csv", copies))
	c.run("import", "arrivals", repeated(c.b, "arrivals.csv", copies))
}

// addVolunteers adds people who each offer to be a buddy and a driver.
func (c computer) addVolunteers(n int) {
	trusts, airports := []string{"RA2", "RTK", "RTP", "RVR"}, [][]string{{"LHR"}, {"LGW"}, nil, nil, nil}
	c.withStore(func(s *sqlite.Store) {
		var people, offers command.Batch
		for i := range n {
			people.Commands = append(people.Commands,
				members.InvitePerson{Name: fmt.Sprint("Volunteer ", i), Org: trusts[i%4], Roles: core.RoleVolunteer})
		}
		for i, ref := range must(s.Do(c.b.Context(), people)).Refs {
			for _, facts := range []core.OfferFacts{
				{Kind: core.OfferBuddy, Capacity: 3},
				{Kind: core.OfferPickup, Capacity: 2 + i%4, Airports: airports[i%5]},
			} {
				facts.Volunteer, facts.Org = core.PersonOf(ref), trusts[i%4]
				offers.Commands = append(offers.Commands, volunteers.MakeOffer{Facts: facts})
			}
		}
		must(s.Do(c.b.Context(), offers))
	})
}

// bookEveryone confirms the proposed beds, for which the trust pays.
func (c computer) bookEveryone() {
	c.run("pays", "--nights=28", "--when=weekly")
	c.withStore(func(s *sqlite.Store) {
		ctx := c.b.Context()
		proposal := must(s.Market(ctx)).Propose(ctx, cohort.Choice{WithinKM: cohort.UsualKM}, nil)
		must(s.Do(ctx, command.Batch{Commands: proposal.Calls()}))
		var accept, confirm command.Batch
		for _, call := range must(s.Calls(ctx)) {
			accept.Commands = append(accept.Commands, bookings.AcceptBooking{Booking: call.Booking})
			confirm.Commands = append(confirm.Commands, bookings.ConfirmBooking{Booking: call.Booking})
		}
		must(s.Do(ctx, accept))
		must(s.Do(ctx, confirm))
	})
}
