package speakup

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup/letterrows"
)

// lossIsNewDays is for how long a concern that has gone counts as waiting.
const lossIsNewDays = 14

// Warnings returns what a guardian must know beside their concerns: which other computers can read them, and which have
// gone. all comes from [Inbox.Concerns].
func (in *Inbox) Warnings(ctx context.Context, all []Concern) (warnings []string, _ error) {
	own, err := in.ownComputers(ctx)
	if err != nil {
		return nil, err
	}
	here := func(c members.GuardianComputer) bool {
		return slices.ContainsFunc(in.secrets(), func(secret [32]byte) bool { return publicKey(secret) == c.Key })
	}
	since := core.MaxDate
	for _, c := range own {
		opens := func(x Concern) bool { return slices.Contains(x.computers, c.ID) }
		switch {
		case here(c):
			since = min(since, c.Since)
		case c.Reads || c.Trusted && slices.ContainsFunc(all, opens):
			warnings = append(warnings, "Another computer in your name can read concerns sent to you. It was added on "+
				c.Since.Long()+". If it is not yours, ask your Settle registrar (who manages access) to remove it.")
		}
	}
	lost, unread, err := in.losses(ctx, all)
	for _, l := range lost {
		warnings = append(warnings, lossWords(l))
	}
	if unread = filter(unread, func(d core.Date) bool { return d >= since }); len(unread) > 0 {
		warnings = append(warnings, plural.Count(len(unread), "encrypted message was", "encrypted messages were")+
			" erased before reaching this computer, most recently one written on "+slices.Max(unread).Long()+
			". Most messages are not concerns, but Settle cannot check an erased message.")
	}
	return warnings, err
}

func (in *Inbox) ownComputers(ctx context.Context) (own []members.GuardianComputer, _ error) {
	me, err := in.src.Me(ctx)
	if err != nil {
		return nil, err
	}
	guardians, err := in.src.Guardians(ctx)
	for _, g := range guardians {
		if g.Person == me.Person {
			own = append(own, g.Computers...)
		}
	}
	return own, err
}

// losses returns the earliest missing letter of each concern, and the dates of the letters that nobody could try.
func (in *Inbox) losses(ctx context.Context, all []Concern) (lost []letterrows.Loss, unread []core.Date, _ error) {
	var rows []letterrows.Loss
	if _, err := in.src.OpenLetters(ctx, letterrows.Query{Secrets: in.secrets(), Losses: &rows}); err != nil {
		return nil, nil, err
	}
	slices.SortStableFunc(rows, func(a, b letterrows.Loss) int {
		return cmp.Or(cmp.Compare(a.Position, b.Position), cmp.Compare(b.Written, a.Written))
	})
	for _, l := range rows {
		// After a fork, the computer that wrote a letter may write it again.
		isBack := func(c Concern) bool {
			return c.ID == l.Concern && l.Cause == letterrows.Forked &&
				slices.ContainsFunc(c.letters, func(x letter) bool { return x.Position == int(l.Position) })
		}
		isListed := func(earlier letterrows.Loss) bool { return earlier.Concern == l.Concern }
		switch {
		case l.Cause == letterrows.ErasedUnread:
			unread = append(unread, l.Written)
		case !l.Concern.IsZero() && !slices.ContainsFunc(all, isBack) && !slices.ContainsFunc(lost, isListed):
			lost = append(lost, l)
		}
	}
	return lost, unread, nil
}

func lossWords(l letterrows.Loss) string {
	what, why := "A concern", "A coordinator, or the owner of the computer that was used, has erased it."
	if l.Position > 0 {
		what = "A reply to a concern"
	}
	if l.Cause == letterrows.Forked {
		why = "Settle removed it because the computer’s data folder had been copied. It will come back if that computer shares it again."
	}
	return what + " is no longer available. It was written on " + l.Written.Long() + ". " + why +
		" If you know who raised the concern, contact them."
}

// Waiting counts the concerns that need the guardian's reply, and those that have recently gone.
func (in *Inbox) Waiting(ctx context.Context, today core.Date) (int, error) {
	all, err := in.Concerns(ctx)
	if err != nil {
		return 0, err
	}
	lost, _, err := in.losses(ctx, all)
	return len(filter(all, func(c Concern) bool { return c.ReplyDue != 0 })) +
		len(filter(lost, func(l letterrows.Loss) bool { return today <= l.Noticed+lossIsNewDays })), err
}
