package app

import (
	"cmp"
	"context"
	"net"
	"path/filepath"
	"strconv"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/screen/sharing"
	"settle.example/settle/app/ui"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/visibility"
)

// network is the backend of the sharing page.
type network struct{ a *App }

var _ sharing.Network = network{}

// State returns the current sync status.
func (n network) State(ctx context.Context) (sharing.State, error) {
	c := n.a.connection
	status := c.status()
	c.mu.Lock()
	c.watched = time.Now()
	s := sharing.State{Connection: c.how, Problem: cmp.Or(status.Problem, status.Proxy), Elsewhere: status.Elsewhere, Listens: reachable(status), PortTaken: status.PortTaken, TroubleAt: status.TroubleAt}
	c.mu.Unlock()
	if device := n.a.store.Device(); device != (core.DeviceID{}) { // a read-only folder has none
		s.Digits = device.String()[:4]
	}
	var err error
	if s.Sharing, err = c.sharing(ctx, status); err != nil {
		return s, err
	}
	if s.Apart {
		s.Machines, err = n.machines(ctx, status)
		return s, err
	}
	if s.Troubles, err = c.troubles(ctx, status); err != nil {
		return s, err
	}
	s.Joined = whole(status.Entries)
	s.Machines, err = n.machines(ctx, status)
	return s, err
}

// reachable returns the first address at which peers can reach this computer, or none without a network.
func reachable(status replication.Status) string {
	if all := localAddresses(status); len(all) > 0 {
		return all[0]
	}
	if host, _, err := net.SplitHostPort(status.Listens); err != nil || host == "" || net.ParseIP(host).IsUnspecified() {
		return ""
	}
	return status.Listens
}

// owner is a device's owner.
type owner struct {
	person, org   string
	mine, removed bool
}

// machines names the devices in a status. It omits callers not known as members, which may belong to another system.
func (n network) machines(ctx context.Context, status replication.Status) ([]sharing.Machine, error) {
	memberRows, err := n.a.store.Members(ctx)
	if err != nil {
		return nil, err
	}
	orgs, err := n.a.store.Organisations(ctx)
	if err != nil {
		return nil, err
	}
	names := members.OrgNames{Recorded: orgs}
	owners := map[core.DeviceID]owner{}
	var roles core.Roles
	for _, m := range memberRows {
		if m.This {
			roles = m.Person.Roles
		}
		for _, d := range m.Devices {
			owners[d.ID] = owner{m.Name, names.Lookup(m.Person.Org), m.This, d.Revoked}
		}
	}
	standing, err := n.a.store.Delivery(ctx)
	if err != nil {
		return nil, err
	}
	var all []sharing.Machine
	listed := map[core.DeviceID]bool{n.a.store.Device(): true}
	for _, c := range status.Unlinked(standing) {
		o := owners[c.Device]
		m := sharing.Machine{Person: o.person, Org: o.org, Mine: o.mine, AlwaysOn: c.AlwaysOn}
		m.ByFile, m.Route, m.HasAll, m.CutOff = true, c.Route, c.HasAll, c.IsCutOff()
		m.OwnRecordsOnly = c.IsPartial
		if !c.Heard.IsZero() {
			m.Seen = c.Heard.Time()
		}
		all, listed[c.Device] = append(all, m), true
	}
	for _, p := range status.Peers {
		if listed[core.DeviceID(p.Device)] {
			continue
		}
		o, known := owners[core.DeviceID(p.Device)]
		if !known && !p.Linked && !p.Seen.IsZero() {
			continue
		}
		hidden := !visibility.ShowsLastSeen(roles, o.mine, p.AlwaysOn)
		if hidden {
			p.Seen = time.Time{}
		}
		_, takesNothing := p.TakesNothing(time.Now())
		all = append(all, sharing.Machine{
			TakesNothing: takesNothing, SeenHidden: hidden,
			Person: o.person, Org: o.org, Mine: o.mine, Removed: o.removed, AlwaysOn: p.AlwaysOn, Address: p.Address, Linked: p.Linked, InStep: p.InStep,
			Lacks: whole(p.Lacks), Owes: whole(p.Owes), In: p.In, Out: p.Out, InRate: p.InSpeed, Rate: p.OutSpeed, Seen: p.Seen,
		})
	}
	return all, nil
}

// Set changes how this computer is connected.
func (n network) Set(how sharing.Connection) {
	for key, value := range map[string]string{
		ui.SettingApart: either(how.Apart, "yes", ""), ui.SettingListen: either(how.Listen, "", "off"),
		ui.SettingDiscover: either(how.Discover, "", "off"), ui.SettingPort: either(how.Port == defaultPort, "", strconv.Itoa(how.Port)),
	} {
		managed := how.Managed && (key == ui.SettingListen || key == ui.SettingDiscover) // the user's choice outlasts a policy
		if !managed && n.a.shell.Setting(key) != value {
			n.a.shell.SetSetting(key, value)
		}
	}
	n.a.connection.set(how)
}

func either(yes bool, a, b string) string {
	if yes {
		return a
	}
	return b
}

// AddAddress adds where another computer can be reached.
func (n network) AddAddress(_ context.Context, address string) error {
	return n.a.connection.add(address)
}

// NewKey switches this computer to a new key.
func (n network) NewKey(ctx context.Context) (string, error) {
	done, err := n.a.store.Reissue(ctx)
	if err != nil {
		return "", err
	}
	return reissueSummary(done.Entries, done.Left), nil
}

// JoinAgain accepts an invitation from a file or a typed code.
func (n network) JoinAgain(ctx context.Context, file, code string) error {
	i, err := replication.ParseInvitation(code)
	if file != "" {
		i, err = replication.ReadInvitation(file)
	}
	if err != nil {
		return err
	}
	if err := replication.JoinAgain(ctx, n.a.store, i); err != nil {
		return err
	}
	for _, at := range i.Addresses {
		_ = n.a.connection.add(at.HostPort) // the running connection saves its own address book over the store's
	}
	return nil
}

// reissueSummary reports how many entries a key renewal reissued, and how many it could not.
func reissueSummary(entries, left int) string {
	said := "This computer now has a new security key."
	if entries > 0 {
		said += " " + plural.Count(entries, "change that you had not shared yet has been kept.", "changes that you had not shared yet have been kept.")
	}
	if left > 0 {
		said += " " + plural.Count(left, "change", "changes") + " could not be kept. Check your most recent work."
	}
	return said
}

// Export saves a bundle.
func (n network) Export(ctx context.Context, file string, what sharing.Bundle, progress func(done, total int)) (string, error) {
	o := replication.Exporting{NoPhotos: !what.Photos, Replace: true, Progress: progress}
	if what.Since != "" {
		theirs, err := replication.Inspect(ctx, n.a.store, what.Since, nil)
		if err != nil {
			return "", err
		}
		o.Since = &theirs
	}
	saved, err := replication.Export(ctx, n.a.store, file, o)
	return exportSummary(saved.Contents, file) + " " + saved.WhoCanOpen + " " + computer.UntilFileReturns, err
}

// exportSummary summarises an exported bundle.
func exportSummary(c replication.Contents, file string) string {
	what := plural.Count(whole(c.Entries), "change", "changes")
	if c.Photos > 0 {
		what += " and " + plural.Count(c.Photos, "photo", "photos")
	}
	return "Saved " + what + " in " + filepath.Base(file) + "."
}

// Import imports a bundle.
func (n network) Import(ctx context.Context, file string, progress func(done, total int)) (string, error) {
	if isInvitation(file) {
		return "", core.Errorf(core.Invalid, "This file is an invitation. Choose a transfer file instead.")
	}
	done, err := replication.Import(ctx, n.a.store, file, replication.Importing{Progress: progress})
	return importSummary(done), err
}

// importSummary summarises an imported bundle.
func importSummary(done replication.Imported) string {
	said := "This computer already has everything in the transfer file."
	switch {
	case done.New > 0 && done.NewPhotos > 0:
		said = "Imported " + plural.Count(done.New, "change", "changes") + " and " + plural.Count(done.NewPhotos, "photo", "photos") + "."
	case done.New > 0:
		said = "Imported " + plural.Count(done.New, "change", "changes") + "."
	case done.NewPhotos > 0:
		said = "Imported " + plural.Count(done.NewPhotos, "photo", "photos") + "."
	case done.NewParts > 0:
		said = "Imported details that were missing from " + plural.Count(done.NewParts, "change", "changes") + "."
	}
	if done.GaveWay {
		said = "Some changes were missing, possibly because this computer’s data came from a backup or copy. " +
			"Settle has restored them. Go to the Home page for details."
	}
	if done.Gaps > 0 {
		said = "Some earlier changes are missing. Ask the sender for a new transfer file that includes everything."
	}
	if done.Removed {
		said += " " + computer.FileFromRemoved
	}
	if done.IsOutdated() {
		said += " " + computer.FileFromOutdated
	}
	if done.Faults > 0 {
		said += " Some changes were not imported because they are not valid."
	}
	if done.Forks > 0 {
		said += " Another computer’s data appears to have been copied. That computer will send its recent changes again, " +
			"so you do not need to do anything."
	}
	return said
}
