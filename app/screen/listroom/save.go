package listroom

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"settle.example/settle/app/ui"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/signup/offering"
)

// nameButtons says what saving will do.
func (s *screen) nameButtons() {
	main, other := "Save changes", ""
	switch {
	case s.room == nil && s.a.inOwnHome():
		main = "Send offer to my trust"
	case s.awaitsHost(&s.a):
		main = "Save host and room"
	case s.room == nil && s.addsHost():
		main, other = "Add host and room", "Save as a draft"
	case s.room == nil:
		main, other = "Add room", "Save as a draft"
	case s.publishes():
		main, other = "Publish listing", "Save for later"
	}
	s.main.SetText(main)
	s.other.SetText(other)
	s.main.Hidden, s.other.Hidden = false, other == ""
	s.another.Hidden = s.room != nil || s.a.inOwnHome()
}

func (s *screen) addsHost() bool { return s.a.Managed && s.a.For.IsZero() }

// awaitsHost reports whether a new room keeps its host's details, for someone who may add people.
func (s *screen) awaitsHost(a *answers) bool {
	return s.room == nil && a.Managed && a.For.IsZero() && !s.mayAddHost()
}

// publishes reports whether the main button makes the room live. A host's own offer goes to their trust first.
func (s *screen) publishes() bool {
	if s.room == nil {
		return !s.a.inOwnHome()
	}
	return s.room.StateNow != core.RoomLive && s.room.StateNow != core.RoomSuspended && !s.room.WaitsForHost()
}

// save stores the listing, live or in its current state.
func (s *screen) save(live bool) { s.saveThen(live, ui.Route{}) }

// saveAndAddAnother keeps the answers to "Whose room is it?" and "Organisation".
func (s *screen) saveAndAddAnother() {
	host := s.steps[stepHost].(*hostStep)
	s.saveThen(true, s.route.Set("for", host.whose.Value()).Set("org", host.org.Value()))
}

func (s *screen) saveThen(live bool, nextForm ui.Route) {
	if s.saving || !s.ready {
		return
	}
	s.nextForm = nextForm
	s.arrange()
	if s.awaitsHost(&s.a) && !s.a.isBookable() { // it is a draft either way, and now stays one when its host is added
		live = false
	}
	how := forDraft
	if s.room == nil && (live || s.a.inOwnHome()) {
		how = forOffer
	} else if live {
		how = forLive
	}
	if !s.passes(how) {
		return
	}
	s.checkPrivacy(func() { s.store(live) })
}

// store saves new photos first, which is safe because an unreferenced photo is never shown.
func (s *screen) store(live bool) {
	if s.saving {
		return
	}
	s.saving = true
	a := s.a
	photos := s.steps[stepPhotos].(*photosStep).unsaved(a.Photos)
	ui.Load(s.desk.Work(), &s.keep, func(ctx context.Context) (struct{}, error) {
		for _, jpeg := range photos {
			if _, err := s.data.PutPhoto(ctx, jpeg); err != nil {
				return struct{}{}, err
			}
		}
		return struct{}{}, nil
	}, func(_ struct{}, err error) {
		if err != nil {
			s.refused(err)
			return
		}
		switch {
		case s.room == nil && s.addsHost() && s.mayAddHost():
			s.addHost(a, live)
		case s.room == nil:
			s.list(a, live)
		default:
			all := append(a.contactChange(&s.was, s.desk.Me()), a.changes(s.desk.Reference(), s.room, &s.was, s.homes, live)...)
			if s.listedForMe() {
				all = slices.Insert(all, 0, command.Command(offering.Claim{Room: s.room.ID}))
			}
			var shared []command.Command
			s.sharedWith = nil
			if checks := s.steps[stepSafety].(*safetyStep); checks.share.Checked {
				shared, s.sharedWith = checks.otherRooms(&a)
			}
			s.change(append(all, shared...), a, live)
		}
	})
}

// addHost adds the host and then their room. A command cannot see a member whom its own batch adds.
func (s *screen) addHost(a answers, live bool) {
	person := imports.ImportPerson{
		Name: a.HostName, Org: cmp.Or(a.Org, s.desk.Me().Org), Roles: core.RoleHost, Email: a.Email, Phone: a.Phone,
	}
	s.desk.Try(addHost{person, &a.For}, "", func(command.Receipt) {
		s.steps[stepHost].(*hostStep).added(a.For, a.HostName)
		s.list(a, live)
	}, s.refused)
}

// list lists the new room. A host then stays on the page, to finish it.
func (s *screen) list(a answers, live bool) {
	c := a.newListing(s.desk.Reference(), live)
	c.contact = a.contactChange(&answers{Phone: s.contact.Phone, Email: s.contact.Email}, s.desk.Me())
	toast := "The room has been saved as a draft. It does not appear in searches yet."
	if s.awaitsHost(&a) {
		c.awaited = &imports.ImportPerson{Name: a.HostName, Org: s.desk.Me().Org, Email: a.Email, Phone: a.Phone}
		toast = s.desk.Sharing().WithDelay("The room has been saved as a draft. " + s.whoAddsHosts() + " will get a task to add " + a.HostName + ".")
	} else if live {
		toast = s.desk.Sharing().WithDelay("The room has been added. Recruitment leads can now request it.")
		if a.lacksDates() {
			toast = "The room has been added. Enter its safety check dates before a guest travels."
		}
	} else if c.send {
		toast = s.desk.Sharing().WithDelay("Thank you. Your offer has been saved for your trust.")
		if c.room.Contact.Email = ""; !s.leads() {
			c.room.Contact.Phone = ""
		}
	}
	s.desk.Try(c, toast, func(r command.Receipt) {
		room := c.roomOf(r)
		leave := func(command.Receipt) { s.afterSaving(room) }
		switch s.saved = true; {
		case c.send:
			s.open(room)
			s.load()
		case a.Checked:
			s.desk.Try(safety.Approve{People: []core.ID{a.For}, Checks: s.checks, Room: room}, "", leave, func(err error) {
				leave(r)
				s.desk.Fail(err)
			})
		default:
			leave(r)
		}
	}, s.refused)
}

// afterSaving shows the page that comes next.
func (s *screen) afterSaving(room core.ID) {
	switch {
	case s.nextForm != ui.Route{}:
		s.route = s.nextForm
		s.load()
	case s.route.Get("then") == "home": // Get started has the next step
		s.desk.Go(ui.To(ui.PageHome))
	case s.route.Get("then") == "back": // to the guest who needed these details
		s.desk.Back()
	default:
		s.desk.Go(ui.ToID(ui.PageMyRooms, room))
	}
}

// change runs the commands one after another, because each sees what those before it did.
func (s *screen) change(all []command.Command, a answers, live bool) {
	if len(all) == 0 {
		s.saving = false
		s.desk.Toast("There are no changes to save.", nil)
		return
	}
	toast := ""
	if len(all) == 1 {
		toast = "“" + a.Title + "” has been saved."
		if s.room.Facts.Lacks().SafetyDates && a.lacksDates() {
			toast += " " + a.missingDates()
		}
		if live {
			toast = s.desk.Sharing().WithDelay("The listing for “" + a.Title + "” is live. Recruitment leads can now request the room.")
		}
		if len(s.sharedWith) > 0 {
			toast += " The dates have also been saved for " + plural.And(s.sharedWith) + "."
		}
	}
	s.desk.Try(all[0], toast, func(command.Receipt) {
		if len(all) > 1 {
			s.change(all[1:], a, live)
			return
		}
		s.saved = true
		s.afterSaving(s.room.ID)
	}, func(err error) { s.reloadAfterFailure(err) })
}

// reloadAfterFailure reloads the stored room after a partial failure, so that a retry does not repeat completed commands.
func (s *screen) reloadAfterFailure(err error) {
	ui.Load(s.desk.Work(), &s.read, s.get, func(k pageData, again error) {
		if again == nil && k.room != nil {
			s.room, s.homes = k.room, k.homes
			stored := s.storedAnswers()
			stored.Phone, stored.Email = cmp.Or(stored.Phone, s.was.Phone), s.was.Email
			stored.VouchedBy = cmp.Or(stored.VouchedBy, s.was.VouchedBy)
			s.was = stored
			if s.a.Home.IsZero() && stored.Address != "" && stored.Address == s.a.Address {
				s.a.Home = stored.Home
				s.steps[stepHome].write(&s.a)
			}
		}
		s.refused(err)
	})
}

// fieldOf returns the field that a refusal is about, or "".
func fieldOf(err error) string {
	if e, ok := errors.AsType[*core.Error](err); ok {
		return e.Field
	}
	return ""
}
