package room

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
)

// show fills the page. It reuses the gallery, calendar and header buttons, so that focus and scroll position stay.
func (s *screen) show() {
	d := &s.d
	items := make([]xwidget.GalleryPhoto, len(d.Photos))
	for i, p := range d.Photos {
		items[i] = xwidget.GalleryPhoto{Key: listing.PhotoKey(p.Blob)}
		if i < len(d.Captions) {
			items[i].Caption = d.Captions[i]
		}
	}
	s.gallery.SetItems(items...)
	s.gallery.Hidden = len(items) == 0 && !d.Mine // a host sees that there are none yet
	s.nights.show(d, s.stay.Dates)
	s.nights.card.Hidden = d.CalendarHidden
	s.showPrice()
	if s.reloadDialog != nil {
		s.reloadDialog()
	}

	main := xwidget.VBox(look.PageGap, s.gallery, s.about(), listing.CommuteCard(s.desk, &d.Room, s.workplace()), s.nights.card, s.home(), s.lodger())
	aside := xwidget.VBox(look.PageGap, s.price.card, s.host())
	if c := s.safetyCard(); c != nil {
		aside.Add(c)
	}
	if c := s.coordination(); c != nil {
		aside.Add(c)
	}
	if c := s.keeper(); c != nil {
		aside.Add(c)
	}
	s.body.Objects = append(s.banners(), xwidget.MainAside(400, 320, look.PageGap, main, aside))
	s.showHeader()
}

// showHeader says where the room is and whose it is, and what can be done.
func (s *screen) showHeader() {
	if !s.loaded {
		return
	}
	d := &s.d
	s.ask.Hidden = !s.mayAsk() || s.closed() != ""
	if s.isOwnRoom() || s.byPhone {
		s.ask.SetText("Book this room")
	} else {
		s.ask.SetText("Request this room")
	}
	s.manage.Hidden, s.change.Hidden = !d.Mine, !d.Mine
	s.stop.Hidden = !d.Mine || d.State != core.RoomLive && d.State != core.RoomPaused
	s.resume.Hidden = !d.IsForHost || !d.IsPausedForHost()
	s.block.Hidden = !d.IsForHost || !s.resume.Hidden || d.State == core.RoomRetired
	s.header.Title, s.header.Subtitle = s.name(), s.subtitle()
	if s.sent == nil {
		s.header.SetActions(s.block, s.resume, s.stop, s.manage, s.change, s.ask)
	} else {
		s.header.SetActions(s.block, s.resume, s.stop, s.manage, s.change, s.booking)
	}
	s.page.Refresh()
}

// subtitle says for whom the room is, the rent and where it is.
func (s *screen) subtitle() string {
	d := &s.d
	words := d.Week.Week()
	if d.Week == 0 {
		words = "Rent not set"
	} else if s.stay.Whole() {
		n := s.stay.Dates.Nights()
		words += ", " + core.Rent(d.Week, n).String() + " for " + plural.Count(n, "night", "nights")
	}
	if site := s.workplace(); site != "" {
		words += ". To " + s.desk.Reference().SiteName(site) + ": " + listing.Lower(rooms.CommuteTo(&d.Room, site).Label())
	}
	if s.arrival != nil {
		words = "For " + s.arrival.Name + ": " + words
	}
	return words + ". " + s.area() + "."
}

// workplace returns the code of the guest's workplace, or else of the site that was searched near. It may be empty.
func (s *screen) workplace() string {
	ref := s.desk.Reference()
	if s.arrival != nil {
		return rooms.Workplace(ref, s.arrival.Site, s.arrival.Org).Code
	}
	near, _ := listing.Place(ref, s.stay.Near)
	site, _ := ref.Site(near.Code)
	return site.Code
}

// area returns the postcode area with its town.
func (s *screen) area() string {
	if town, ok := s.desk.Reference().OutcodeTown(s.d.Facts.Outcode); ok {
		return s.d.Facts.Outcode + ", " + town
	}
	return s.d.Facts.Outcode
}

// closed says why nobody can ask for the room now, and what to do; empty if they can.
func (s *screen) closed() string {
	d := &s.d
	if d.Clearance.Stopped {
		return command.NotAvailable
	}
	switch d.StateNow {
	case core.RoomLive:
	case core.RoomDraft:
		return "This room is not published yet. The host will publish it when the listing is complete."
	case core.RoomPaused:
		if d.IsPausedForHost() {
			return "A lead has paused this listing for the host. You can request the room once the listing is live again."
		}
		return "The host has paused this listing. You can request the room once the listing is live again."
	case core.RoomSuspended:
		if d.Reason == core.ReasonOther {
			return "A coordinator has suspended this room."
		}
		return "A coordinator has suspended this room. Reason: " + listing.Lower(d.Reason.Label()) + "."
	case core.RoomLapsed:
		return "It is more than 6 months since the host confirmed that this room is available. " +
			"You can request the room once they confirm it again."
	default:
		return "This room is no longer offered."
	}
	if d.Reprice {
		return "The rent of " + d.Week.Week() + " is over the current cap of " + d.CapWeek.Week() + ". You can request the room " +
			"once the host lowers the rent."
	}
	return ""
}

// banners returns the notices at the top: the request sent, and any problems.
func (s *screen) banners() []fyne.CanvasObject {
	var all []fyne.CanvasObject
	if b := s.sentBanner(); b != nil {
		all = append(all, b)
	}
	switch why := s.closed(); {
	case s.d.Clearance.Stopped, why == "" && s.d.Clearance.Warning() != "":
		all = append(all, forms.ClearanceWarning(s.d.Clearance))
	case why != "":
		all = append(all, xwidget.NewBanner(xwidget.BannerWarning, s.d.StateNow.Label(), why))
	}
	all = append(all, standing.WarningBanners(s.desk, s.warnings, s.d.ID)...)
	if s.d.Facts.Pending {
		all = append(all, xwidget.NewBanner(xwidget.BannerWarning, "Incomplete listing", offering.Missing(&s.d.Room)))
	}
	return all
}

// about returns the description with what the room has.
func (s *screen) about() fyne.CanvasObject {
	d := &s.d
	content := xwidget.VBox(look.Space16)
	if d.Description != "" {
		content.Add(xwidget.NewText(xwidget.Body, d.Description))
	}
	has := []fyne.CanvasObject{}
	if d.Facts.Bed != core.BedUnknown {
		has = append(has, iconLine(look.IconBed, d.Facts.Bed.Label()))
	}
	if d.Facts.Bathroom != core.BathroomUnknown {
		has = append(has, iconLine(look.IconBath, d.Facts.Bathroom.Label()))
	}
	for _, f := range core.AllFeatures() {
		if d.Facts.Features.Has(f) {
			has = append(has, iconLine(listing.FeatureIcon(f), listing.FeatureLabel(f)))
		}
	}
	if len(has) == 0 {
		content.Add(xwidget.NewText(xwidget.Muted, "The host has not added the room’s features yet."))
	} else {
		content.Add(xwidget.Columns(3, 170, look.Space8, has...))
	}
	return xwidget.NewTitledCard("About the room", content)
}

// iconLine returns an icon with words beside it.
func iconLine(icon look.Icon, words string) fyne.CanvasObject {
	return xwidget.Row(10, xwidget.NewGlyph(icon, look.ColorSecondary, 20), xwidget.Grow(xwidget.NewText(xwidget.Body, words)))
}

// fact returns a label above its value.
func fact(label, words string) fyne.CanvasObject {
	return xwidget.VBox(2, xwidget.NewText(xwidget.Caption, label), xwidget.NewText(xwidget.Body, words))
}

func (s *screen) name() string { return rooms.RoomName(s.d.Title, s.d.HostName) }
