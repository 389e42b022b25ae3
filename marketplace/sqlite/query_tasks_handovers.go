package sqlite

import (
	"context"

	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/today"
)

func (a *asking) readHandovers(ctx context.Context, rows *today.Rows) (err error) {
	if rows.Granters, err = a.granters(ctx); err != nil {
		return err
	}
	if rows.Awaited, err = a.countAwaited(ctx); err == nil {
		rows.Leavers, err = leaver.NewsFor(trialView{ctx, a})
	}
	for i := 0; i < len(rows.Leavers) && err == nil; i++ {
		if n := &rows.Leavers[i]; !n.Contact.IsZero() {
			err = a.addSuccessorsPhone(ctx, n)
		}
	}
	return err
}

// addSuccessorsPhone adds the new contact's number, if it has been shared for one of the user's arrangements.
func (a *asking) addSuccessorsPhone(ctx context.Context, n *leaver.News) error {
	stays, err := a.stayPlans(ctx, `b.room IN (SELECT room FROM room WHERE host = ?) AND b.ends >= ?
		AND b.state IN ({booking: requested, accepted, confirmed, arrived})`, a.me.Person, a.today)
	if err != nil {
		return err
	}
	help, err := a.helpPlans(ctx, "p.state IN ({pairing: asked, accepted}) AND o.volunteer = ?", a.me.Person)
	for _, p := range append(stays, help...) {
		if err != nil || p.Lead != n.Contact {
			continue
		}
		if err = a.describeLead(ctx, &p); p.LeadPhone.Text != "" {
			n.Detail += " " + p.LeadName + "’s phone number is " + p.LeadPhone.Text + "."
			break
		}
	}
	return err
}
