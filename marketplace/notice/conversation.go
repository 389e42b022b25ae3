package notice

import (
	"cmp"
	"context"
	"fmt"
	"maps"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// ConversationSource is the store.
type ConversationSource interface {
	Conversation(ctx context.Context, booking core.ID) (Conversation, error)
}

// Conversation is how the user's messages about a booking reach the other side.
type Conversation struct {
	Unread int // messages for the user that this computer can open

	Reader          string // the host or the lead; empty if the room has no host or the lead has left
	Phone           string // theirs, if the user may see it
	PhoneUnreadable bool   // see [Details]
	WithoutSettle   bool   // the reader is a host who cannot read messages
	Unclaimed       bool   // that is only because they have not yet claimed the room
	HostOrgName     string // set if only that trust's leads can see the host's number
}

// Advice tells the writer who hears of a message. It only suggests phoning if it can give a number.
func (c Conversation) Advice() string {
	cannotRead := c.Reader + " does not use Settle and cannot read messages."
	if c.Unclaimed {
		cannotRead = c.Reader + " has joined Settle, but cannot read messages until they take over their room."
	}
	switch {
	case c.WithoutSettle && c.Phone != "":
		return fmt.Sprintf("%s Phone them on %s instead.", cannotRead, c.Phone)
	case c.WithoutSettle && c.HostOrgName != "":
		return fmt.Sprintf("%s Ask the leads at %s to contact them.", cannotRead, c.HostOrgName)
	case c.WithoutSettle && c.PhoneUnreadable:
		return cannotRead + " This computer cannot read their phone number yet."
	case c.WithoutSettle:
		return cannotRead + " No phone number is recorded for them."
	case c.Reader == "":
		return "The leads who manage this booking can read your messages in Settle. The text is never emailed."
	}
	told := fmt.Sprintf("Settle tells %s when you send a message, but never emails the text.", c.Reader)
	if c.Phone == "" {
		return told
	}
	return fmt.Sprintf("%s If it is urgent, phone them on %s.", told, c.Phone)
}

// Conversation is for a user who is on one side of a booking.
func (d *Desk) Conversation(r *core.Room, b *core.Booking) (c Conversation) {
	unread, err := bookings.ReadMessages{Booking: b.ID}.Decide(d.View)
	d.store.Keep(err)
	c.Unread = len(unread)
	if r.SideOf(d.Sys, b, d.Me, d.Today) == core.SideGuest {
		d.addHostAsReader(&c, r, b)
		return c
	}

	if plan := d.PlanOf(b.ID); !plan.ID.IsZero() && plan.Lead != d.Me.Person {
		d.DescribeLead(&plan)
		c.Reader, c.Phone = plan.LeadName, plan.LeadPhone.Text
	}
	return c
}

func (d *Desk) addHostAsReader(c *Conversation, r *core.Room, b *core.Booking) {
	host := Agreement{Person: r.HostPerson(), Room: r.ID, Org: r.Facts.HostOrg}
	if host.Person.IsZero() && r.Facts.Supply != core.SupplyHome {
		return
	}
	d.store.Keep(host.Describe(d.View))

	c.Reader = cmp.Or(host.Name, "The host")
	c.Phone, c.PhoneUnreadable = host.Phone, host.PhoneUnreadable
	c.WithoutSettle = !d.Sys.Reachable(r.Facts.Host)
	c.Unclaimed = r.Facts.Host.IsZero() && d.Sys.Reachable(r.Owner)
	if !host.MayAnswer {
		c.HostOrgName = host.OrgName
	}

	if c.Phone == "" && !b.ConfirmedAt.IsZero() { // she sent one with her yes
		sent := map[core.Field]string{}
		for _, entry := range []core.Ref{b.Consent, b.Accepted, b.WayIn} {
			maps.Copy(sent, d.opened(entry))
		}
		c.Phone = d.contactHistory(host.Person).Current(sent[core.FieldPhone])
	}
}

// LeadToRead returns the lead who is responsible for a message from a host, or zero if every lead is.
func (d *Desk) LeadToRead(c LeadChoice) core.ID {
	lead := d.LeadOf(c).Person
	if lead == c.Helper || !d.isLead(lead) {
		return core.ID{}
	}
	return lead
}
