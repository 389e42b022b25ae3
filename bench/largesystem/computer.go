package largesystem

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

type runs = []*oplog.Run

// computer is an open store. Entries are carried between stores by hand, so that each holds only what it needs.
type computer struct {
	*sqlite.Store
	ctx    context.Context
	person core.ID
}

func (b *builder) track(s *sqlite.Store, person core.ID) *computer {
	c := &computer{s, b.ctx, person}
	b.open[c] = true
	b.summary.Computers++
	return c
}

// addMember invites a new person, whose computer joins. An empty folder means one that is not kept.
func (b *builder) addMember(by *computer, folder, org string, roles core.Roles) *computer {
	b.summary.Members++
	return b.join(by, folder, members.InvitePerson{Name: Name(b.summary.Members), Org: org, Roles: roles})
}

func (b *builder) join(by *computer, folder string, c members.InvitePerson) *computer {
	dir := filepath.Join(b.dir, folder)
	if folder == "" {
		dir = filepath.Join(b.scratch, strconv.Itoa(b.summary.Computers))
	}
	invitation, person := must(by.Invite(b.ctx, c)), c.Person
	if person.IsZero() {
		person = core.PersonOf(core.Ref{Device: by.Device(), Seq: invitation.Seq})
	}
	return b.track(must(sqlite.Join(b.ctx, dir, invitation, b.options())), person)
}

func (b *builder) removal(c *computer, why core.Reason) command.Command {
	b.summary.Removed++
	return members.RevokeDevice{Device: c.Device(), Reason: why}
}

// keepKey saves a computer's key, so that a load test can connect as it.
func (b *builder) keepKey(c *computer) {
	id := c.Device().String()
	dir := filepath.Join(b.dir, Keys, id)
	check(os.MkdirAll(dir, 0o700))
	check(os.WriteFile(filepath.Join(dir, "device.key"), must(os.ReadFile(filepath.Join(c.Dir(), "keys", "device.key"))), 0o600))
	b.summary.Keys = append(b.summary.Keys, id)
}

func (b *builder) discard(c *computer) {
	delete(b.open, c)
	check(errors.Join(c.Close(), os.RemoveAll(c.Dir())))
}

// do runs commands in one transaction, and returns the record that each began.
func (c *computer) do(commands ...command.Command) []core.ID {
	var first []int
	var refusals error
	drafted := 0
	receipt := must(c.Do(c.ctx, command.Batch{Commands: commands, Each: func(_ int, drafts []core.Draft, err error) {
		first, drafted, refusals = append(first, drafted), drafted+len(drafts), errors.Join(refusals, err)
	}}))
	check(refusals)
	ids := make([]core.ID, len(commands))
	for i, at := range first {
		if at < len(receipt.Began) {
			ids[i] = receipt.Began[at]
		}
	}
	return ids
}

func (c *computer) read(ranges ...oplog.Range) (all runs) {
	for _, r := range ranges {
		check(c.Runs(c.ctx, r, func(run *oplog.Run) error {
			all = append(all, run)
			return nil
		}))
	}
	return all
}

// written returns the computer's log.
func (c *computer) written() runs {
	return c.read(oplog.Range{Device: oplog.DeviceID(c.Device()), From: 1, To: must(c.Length(c.ctx))})
}

func (c *computer) beyond(known oplog.VersionVector) runs {
	return c.read(known.Missing(must(c.Vector(c.ctx)))...)
}

func (c *computer) take(all ...runs) {
	check(errors.Join(must(c.Append(c.ctx, slices.Concat(all...)...)).Faults...))
}

func (c *computer) fetch(from *computer) { c.take(from.beyond(must(c.Vector(c.ctx)))) }

// Name returns an invented name, which differs for each number.
func Name(n int) string {
	given := []string{"Ann", "Bola", "Cem", "Dina", "Edo", "Fay", "Gil", "Hana", "Ivo", "Jo"}
	return given[n%len(given)] + " " + surname(n)
}

func surname(n int) string {
	name := "Invent"
	for ; n > 0; n /= 26 {
		name += string(rune('a' + n%26))
	}
	return name
}
