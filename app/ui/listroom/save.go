package listroom

import (
	"cmp"
	"context"
	"errors"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// finalButtons returns the last step's buttons. The header has another, which saves without going live.
func (s *screen) finalButtons() []fyne.CanvasObject {
	switch {
	case s.room == nil:
		return []fyne.CanvasObject{xwidget.NewButton(xwidget.Primary, "Publish listing", func() { s.save(true) })}
	case s.room.StateNow == marketplace.RoomLive, s.room.StateNow == marketplace.RoomSuspended:
		return []fyne.CanvasObject{xwidget.NewButton(xwidget.Primary, "Save changes", func() { s.save(false) })}
	}
	return []fyne.CanvasObject{xwidget.NewButton(xwidget.Primary, "Save and publish", func() { s.save(true) })}
}

// save stores the listing, live or in its current state. New photos are stored first, which is safe because an
// unreferenced photo is never shown.
func (s *screen) save(live bool) {
	if s.saving || !s.ready {
		return
	}
	s.a = s.gather()
	how := forDraft
	if live {
		how = forLive
	}
	for i := range s.steps {
		if !s.passes(i, how) {
			return
		}
	}
	if s.room != nil && !live && s.Leave() == "" {
		s.desk.Toast("There are no changes to save.", nil)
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
		if s.room == nil {
			s.list(a, live)
			return
		}
		s.change(append(a.contactChange(&s.was, s.desk.Me()), a.changes(s.desk.Reference(), s.room, &s.was, s.homes, live)...), a, live)
	})
}

// list lists the new room.
func (s *screen) list(a answers, live bool) {
	c := a.newListing(s.desk.Reference(), live)
	c.contact = a.contactChange(&s.was, s.desk.Me())
	toast := "“" + a.Title + "” has been saved as a draft. It does not appear in searches yet."
	if live {
		toast = "The listing for “" + a.Title + "” is live. Recruitment leads can now request the room."
	}
	s.desk.Try(c, toast, func(r marketplace.Receipt) {
		s.saved = true
		s.desk.Go(ui.ToID(ui.PageMyRooms, c.roomOf(r)))
	}, s.refused)
}

// change runs the commands one after another, because each sees what those before it did.
func (s *screen) change(all []marketplace.Command, a answers, live bool) {
	if len(all) == 0 {
		s.saving = false
		s.desk.Toast("There are no changes to save.", nil)
		return
	}
	toast := ""
	if len(all) == 1 {
		toast = "“" + a.Title + "” has been saved."
		if live {
			toast = "The listing for “" + a.Title + "” is live. Recruitment leads can now request the room."
		}
	}
	s.desk.Try(all[0], toast, func(marketplace.Receipt) {
		if len(all) > 1 {
			s.change(all[1:], a, live)
			return
		}
		s.saved = true
		s.desk.Go(s.afterSaving(live))
	}, func(err error) { s.reloadAfterFailure(err) })
}

// reloadAfterFailure reloads the stored room after a partial failure, so that a retry does not repeat completed commands.
func (s *screen) reloadAfterFailure(err error) {
	ui.Load(s.desk.Work(), &s.read, s.get, func(k pageData, again error) {
		if again == nil && k.room != nil {
			s.room, s.homes = k.room, k.homes
			stored := answersOf(k.room, k.homes)
			stored.Phone, stored.Email = cmp.Or(stored.Phone, s.was.Phone), s.was.Email
			s.was = stored
			if s.a.Home.IsZero() {
				s.a.Home = stored.Home
				s.steps[stepHome].write(&s.a)
			}
		}
		s.refused(err)
	})
}

// fieldOf returns the field that a refusal is about, or "".
func fieldOf(err error) string {
	if e, ok := errors.AsType[*marketplace.Error](err); ok {
		return e.Field
	}
	return ""
}
