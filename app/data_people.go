package app

import (
	"context"
	"net"
	"slices"
	"time"

	"settle.example/settle/app/invite"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/screen/people"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// peopleData is the backend of the people page. It adds addresses and invitations to the store.
type peopleData struct{ data }

// peoplePage adds what the steps for an always-on computer need.
type peoplePage struct {
	peopleData
	network network
}

// AddAddress connects to another computer.
func (p peoplePage) AddAddress(ctx context.Context, address string) error {
	return p.network.AddAddress(ctx, address)
}

// Reachable returns the advertised addresses of nodes, then this computer's if it listens.
func (p peopleData) Reachable(ctx context.Context) ([]string, error) {
	all, err := p.reachable(ctx)
	var at []string
	for _, a := range all {
		at = append(at, a.HostPort)
	}
	return at, err
}

// Listens reports whether this computer accepts calls.
func (p peopleData) Listens() bool { return p.status().Listens != "" }

func (p peopleData) reachable(ctx context.Context) ([]identity.Address, error) {
	all, err := replication.NodeAddresses(ctx, p.Store, time.Now())
	if err != nil {
		return nil, err
	}
	add := func(hostPort string, device oplog.DeviceID) {
		if identity.CheckAddress(hostPort) == nil && len(all) < identity.MaxAddresses && !slices.ContainsFunc(all, func(a identity.Address) bool { return a.HostPort == hostPort }) {
			all = append(all, identity.Address{HostPort: hostPort, Device: device})
		}
	}
	for _, own := range localAddresses(p.status()) {
		add(own, oplog.DeviceID(p.Device()))
	}
	return all, nil
}

// localAddresses returns the IP addresses at which peers can reach this machine.
func localAddresses(s replication.Status) []string {
	host, port, err := net.SplitHostPort(s.Listens)
	if !s.Connected || err != nil {
		return nil
	}
	if ip := net.ParseIP(host); host != "" && (ip == nil || !ip.IsUnspecified()) {
		if ip != nil && ip.IsLoopback() {
			return nil
		}
		return []string{s.Listens}
	}
	addresses, err := net.InterfaceAddrs()
	if err != nil {
		return nil
	}
	var all []string
	for _, a := range addresses {
		if n, ok := a.(*net.IPNet); ok && n.IP.To4() != nil && n.IP.IsGlobalUnicast() {
			all = append(all, net.JoinHostPort(n.IP.String(), port))
		}
	}
	return all
}

// Invitation creates an invitation. An unknown address is assumed to be this machine's.
func (p peopleData) Invitation(ctx context.Context, c members.InvitePerson, at []string) (people.Invitation, error) {
	known, err := p.reachable(ctx)
	if err != nil {
		return people.Invitation{}, err
	}
	var addresses []identity.Address
	for _, hostPort := range at {
		a := identity.Address{HostPort: hostPort, Device: oplog.DeviceID(p.Device())}
		if i := slices.IndexFunc(known, func(k identity.Address) bool { return k.HostPort == hostPort }); i >= 0 {
			a = known[i]
		}
		addresses = append(addresses, a)
	}
	i, err := p.Invite(ctx, c, addresses...)
	if err != nil {
		return people.Invitation{}, err
	}
	code, err := i.Code()
	if err != nil {
		return people.Invitation{}, err
	}
	nodes, err := replication.NodeAddresses(ctx, p.Store, time.Now())
	if err != nil {
		return people.Invitation{}, err
	}
	noNode := len(nodes) == 0 || len(addresses) == 0 // a PC may be switched off, or behind a firewall
	return people.Invitation{
		NoNode: noNode,
		Save: func(ctx context.Context, path, note string, progress func(done, total int)) error {
			shared, err := p.SharedFolder(ctx) // it may have been chosen since
			if err != nil {
				return err
			}
			file := replication.InvitationFile{Note: note, Records: noNode && shared.Path == "" || note != "", Progress: progress}
			return file.Save(ctx, p.Store, path, i)
		},
		Grouped: identity.GroupCode(code),
		Bundle: func(ctx context.Context, path string, progress func(done, total int)) (string, error) {
			c, err := replication.Export(ctx, p.Store, path, replication.Exporting{For: &replication.Invitation{Invitation: i, Text: code}, Replace: true, Progress: progress})
			return exportSummary(c.Contents, path), err
		},
	}, nil
}

// InviteMany implements importer.Store.
func (p peopleData) InviteMany(ctx context.Context, people []members.KnownMember, path string, today core.Instant,
	progress func(done, all int),
) (string, error) {
	if err := savefile.RefuseInvitation(ctx, p.Store, path); err != nil {
		return "", err
	}
	addresses, err := p.reachable(ctx)
	if err != nil {
		return "", err
	}
	shared, err := p.SharedFolder(ctx)
	if err != nil {
		return "", err
	}
	until := core.InstantOf(today.Time().AddDate(0, 0, invite.MailMergeDays))
	job := invite.MailMerge{People: people, Path: path, Until: until, Addresses: addresses, HasFolder: shared.Path != "", Progress: progress}
	n, err := job.Run(ctx, p.Store)
	if err != nil && n == 0 {
		return "", err
	}
	return job.Summary(n), err
}
