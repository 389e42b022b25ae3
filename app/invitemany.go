package app

import (
	"context"

	"settle.example/settle/app/invite"
	"settle.example/settle/app/savefile"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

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
	until := core.InstantOf(today.Time().AddDate(0, 0, invite.Days))
	job := invite.Job{People: people, Path: path, Until: until, Addresses: addresses, Progress: progress}
	n, err := job.Run(ctx, p.Store)
	if err != nil && n == 0 {
		return "", err
	}
	return job.Summary(n), err
}
