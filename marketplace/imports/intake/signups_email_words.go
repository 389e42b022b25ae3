package intake

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/rooms"
)

// AskSender is the field of Answers.All that says whether an emailed offer without an email address takes its sender's.
// It is a question because a colleague may have sent the offer.
const AskSender = "sender"

// spareSender returns the sender of an emailed offer that gives no address.
func (r *reader) spareSender() string {
	if !r.t.emailed || strings.Contains(r.text("email"), "@") {
		return ""
	}
	return r.t.offers[r.row.Line].Sender
}

// quoteEmails puts what people wrote with their offers at the top of the preview.
func (p *Plan) quoteEmails() {
	quoted := false
	for i := range p.table.Rows {
		r := newReader(p.table, p.Reading, PeopleColumns, &p.table.Rows[i])
		if sender := r.spareSender(); sender != "" && p.Reading.all[AskSender] == "" {
			p.ask(AskSender)
			p.caution("%s has not given an email address. Their offer was sent from %s.", r.fullName(), sender)
		}
		quoted = quoted || p.table.offers[r.row.Line].Words != ""
	}
	p.Cautions = append(p.Cautions, p.table.quotes...)
	if quoted {
		p.caution("The import saves these words as a note for leads. You need to add any conditions or dates to the room or offer yourself.")
	}
}

// keepWords saves those words as notes. The room of a host who is waiting to be added holds her note until then.
func (s *SignUps) keepWords(ctx context.Context, store Store) error {
	members, err := indexMembers(ctx, store)
	if err != nil {
		return err
	}
	p := s.People
	for i := range s.table.Rows {
		r := newReader(s.table, p.Reading, PeopleColumns, &s.table.Rows[i])
		words := s.table.offers[r.row.Line].Words
		if words == "" || slices.ContainsFunc(p.Rejected, func(x Reject) bool { return x.Line == r.row.Line }) {
			continue
		}
		about, err := s.recordOf(ctx, store, members, &r)
		if err != nil {
			return err
		}
		if about.IsZero() {
			p.remark(r.row, "The note about "+r.fullName()+" has not been saved. Import their email again once they are a member.")
			continue
		}
		for _, note := range diary.Quote(about, r.fullName(), words) {
			if _, err := store.Do(ctx, note); err != nil {
				p.remark(r.row, "The note about "+r.fullName()+" has not been saved. "+core.Sentence(err))
			}
		}
	}
	return ctx.Err()
}

// recordOf returns the member whom a saved row is about, or else their room, or zero.
func (s *SignUps) recordOf(ctx context.Context, store Store, members *memberIndex, r *reader) (none core.ID, _ error) {
	name, email := r.fullName(), r.memberEmail()
	org := members.orgOf(r, name, r.org("trust_ods", s.answers.Org, namesIn(r.read.reference).trust))
	if host, _ := (&hostList{members: members}).hostOf(name, org, email, r.text("phone")); host != nil {
		return host.ID, nil
	}
	if email == "" {
		return none, nil
	}
	rooms, err := store.Rooms(ctx, rooms.RoomFilter{})
	for _, room := range rooms {
		if strings.EqualFold(room.Email, email) && room.State != core.RoomRetired {
			return room.Room, nil
		}
	}
	return none, err
}
