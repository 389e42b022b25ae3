package offer

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
)

// pick ticks or unticks a kind of help.
func (f *form) pick(kind core.OfferKind, on bool) {
	was := f.picked
	f.picked = nil
	for i, c := range choices {
		ticked := c.kind == kind && on || c.kind != kind && slices.Contains(was, c.kind)
		if f.kinds[i].SetChecked(ticked); ticked {
			f.picked = append(f.picked, c.kind)
		}
	}
	if slices.Contains(errands, kind) {
		f.errands.Show()
	}
	f.askWhatIsNeeded()
}

// askWhatIsNeeded describes the ticked kinds, and shows only their questions.
func (f *form) askWhatIsNeeded() {
	var what []string
	for _, c := range choices {
		if slices.Contains(f.picked, c.kind) {
			what = append(what, c.kind.Label()+": "+listing.Lower(c.what))
		}
	}
	f.what.Hidden = len(what) == 0
	f.what.SetContent(strings.Join(what, "\n"))
	pickup := slices.Contains(f.picked, core.OfferPickup)
	f.airports.box.Hidden, f.fSeats.Hidden, f.fCapacity.Hidden = !pickup, !pickup, pickup && len(f.picked) == 1
	titled, ok := f.titled()
	f.fTitle.Hidden, f.fTitle.Hint = !ok, titleHint(titled)
	if len(f.picked) > 1 {
		f.fTitle.Hint = "Describe the other type of help"
	}
	f.refresh()
}

// titled returns the kind that the title is for. Among several, only other help needs describing.
func (f *form) titled() (core.OfferKind, bool) {
	if len(f.picked) == 1 {
		return f.picked[0], true
	}
	return core.OfferOther, slices.Contains(f.picked, core.OfferOther)
}

// factsFor adds the answers that depend on the kind of help to those that all kinds share.
func (f *form) factsFor(kind core.OfferKind, facts core.OfferFacts) core.OfferFacts {
	places := f.capacity
	if facts.Kind = kind; kind == core.OfferPickup {
		places, facts.Airports = f.seats, f.airports.ticks.Values()
	}
	facts.Capacity, _ = places.Value() // read has checked it
	return facts
}

// offers returns the command that saves any new contact details, then an offer for each kind.
func (f *form) offers(shared core.OfferFacts, title, note string) command.Command {
	var all []command.Command
	if change := f.contact.Change(); !f.contactBox.Hidden && change != (amend.SetContact{}) {
		all = append(all, change)
	}
	var offers []volunteers.MakeOffer
	for _, kind := range f.picked {
		offer := volunteers.MakeOffer{Facts: f.factsFor(kind, shared), Note: note}
		if titled, ok := f.titled(); ok && titled == kind {
			offer.Title = title
		}
		all, offers = append(all, offer), append(offers, offer)
	}
	if f.volunteer.isNew {
		return imports.AddVolunteer{Who: f.newcomer, Offers: offers}
	}
	if len(all) == 1 {
		return all[0]
	}
	return command.Batch{Commands: all}
}

// loadContact shows the user's contact details. The offer can be saved without them.
func (f *form) loadContact() {
	s := f.s
	me := s.desk.Me()
	read := func(ctx context.Context) (members.ContactDetails, error) {
		return listing.OwnContact(ctx, s.data, me)
	}
	ui.Load(s.desk.Work(), new(ui.Latest), read, func(saved members.ContactDetails, err error) {
		f.contactLoaded = err == nil && !saved.Person.IsZero()
		if me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
			f.contact.Phone.Hint = "A number that you enter here is also your number as a lead. Your arrivals and their hosts and drivers will see it."
		}
		f.contact.Fill(saved)
		f.refresh()
	})
}

func (f *form) awaitsCoordinator() bool {
	return f.volunteer.isNew && !f.s.desk.Me().Roles.Has(core.RoleCoordinator|core.RoleRegistrar)
}

// showSaved leaves the form for the new offer, or for all of the volunteer's if there are several.
func (f *form) showSaved(r command.Receipt) {
	s := f.s
	s.form = nil
	if f.awaitsCoordinator() || f.volunteer.isNew && len(f.picked) > 1 {
		s.desk.Back()
		return
	}
	if len(r.Began) == 0 || len(f.picked) > 1 {
		_, to := cards.BackToOwnPage(s.desk.Me(), "", ui.To(ui.PageWelcome).Set("view", "mine"))
		if !f.volunteer.chosen.IsZero() {
			to = to.Set("volunteer", f.volunteer.chosen.String())
		}
		s.desk.Go(to)
		return
	}
	s.route = ui.ToID(ui.PageOffer, r.Began[len(r.Began)-1])
	s.desk.Replace(s.route) // in place of the form, so that Back does not lead to an empty one
	s.load()
}
