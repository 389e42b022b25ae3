// Package packscreen has three pages: "Arrival pack" for one newcomer, "Arrival packs" for many, and "Pack text", which
// a trust writes for all its packs.
package packscreen

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
)

// Data is what a pack's page reads.
type Data interface {
	pack.Source
	ui.ContactSource
}

type screen struct {
	desk   ui.Desk
	data   Data
	route  ui.Route
	latest ui.Latest
	pack   *pack.Pack
	saved  *pack.Saved
	outbox ui.Outbox // where saved is, or else the folder that the user chose

	folds   parts.Folds
	choices *choices
	typed   map[core.ID]*xwidget.TextField // addresses, by booking

	header                            *xwidget.PageHeader
	notices, addresses, preview, page *fyne.Container
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
)

// New makes the page of the pack of the route's arrival.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	return &screen{desk: desk, data: data, route: r}
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	s.choices = newChoices(s.desk, s.show)
	choices := s.choices.card(xwidget.Row(0, xwidget.NewLink("Edit your trust’s pack text", s.editWords)))
	s.header = xwidget.NewPageHeader("Arrival pack", "")
	s.notices, s.preview = xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Muted, "Loading…")), xwidget.VBox(look.PageGap)
	s.addresses, s.typed = xwidget.VBox(look.Space16), map[core.ID]*xwidget.TextField{}
	s.page = xwidget.NewPage(s.header, xwidget.VBox(look.PageGap, s.notices, s.addresses, xwidget.MainAside(440, 300, look.PageGap, s.preview, xwidget.VBox(0, choices))))
	s.load()
	return s.page
}

// Reload reads the pack again.
func (s *screen) Reload(core.Change) { s.load() }

func (s *screen) load() {
	now := s.desk.Now()
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (*pack.Pack, error) {
		return pack.Read(ctx, s.data, s.route.ID, now)
	}, func(p *pack.Pack, err error) {
		if err != nil {
			s.pack, s.preview.Objects, s.notices.Objects = nil, nil, []fyne.CanvasObject{ui.Failure(err, s.load)}
			s.header.SetActions()
			s.page.Refresh()
			return
		}
		s.pack = p
		s.askAddresses()
		s.choices.offer(p.Facts.Words)
		s.choices.showSavedPhone(p)
		s.show()
	})
}

// askAddresses shows a field for each address that Settle lacks. What was typed outlasts a reload.
func (s *screen) askAddresses() {
	s.addresses.Objects = nil
	for _, b := range s.pack.WithoutAddress() {
		input := s.typed[b.Booking]
		if input == nil {
			input = xwidget.NewTextField("")
			input.MaxLength, s.typed[b.Booking] = core.MaxLine, input
			input.OnBlur = func() {
				if s.pack != nil && s.pack.Addresses[b.Booking] != input.Text() {
					s.show()
				}
			}
		}
		s.addresses.Add(xwidget.NewField("Address of “"+b.RoomTitle+"” (for the stay starting on "+b.WholeStay().From.Long()+")", "Settle only uses this "+
			"address for this pack and does not store it.", input))
	}
	s.addresses.Hidden = len(s.addresses.Objects) == 0
}

func (s *screen) editWords() {
	if s.pack != nil {
		s.desk.Go(s.choices.textRoute(s.pack.Arrival.Org))
	}
}

func (s *screen) show() {
	p := s.pack
	if p == nil {
		return
	}
	chosen := s.choices.chosen()
	p.Language, p.Large, p.Phone = chosen.Language, chosen.Large, chosen.Phone
	p.Addresses = map[core.ID]string{}
	for booking, input := range s.typed {
		p.Addresses[booking] = input.Text()
	}
	s.header.SetTitle("Arrival pack", "For "+p.Arrival.Name+", whose arrival date is "+p.Arrival.At.Date().Long())
	back := xwidget.NewIconButton(xwidget.Secondary, look.IconArrowLeft, "Back", s.desk.Back)
	kind := saveKind(s.saved != nil && s.saved.SamePlans(p) && !p.Arrival.Closed)
	label := "Email pack"
	if !hasEmail(p) {
		label = "Save pack"
	}
	s.header.SetActions(back, xwidget.NewButton(kind, label, s.save))
	s.notices.Objects = nil
	if s.saved != nil {
		s.notices.Objects = append(s.notices.Objects, s.savedBanner())
	} else if !p.Arrival.Closed {
		s.notices.Objects = append(s.notices.Objects, s.sentBanner())
	}
	if card := s.missingCard(); card != nil {
		s.notices.Objects = append(s.notices.Objects, card)
	}
	if warning := p.LinksWarning(); warning != "" {
		s.notices.Objects = append(s.notices.Objects, xwidget.NewBanner(xwidget.BannerInfo, "", warning))
	}
	s.preview.Objects = preview(p.Document(), &s.folds)
	s.page.Refresh()
}

// saveKind leaves "Mark as sent" as the main button while there is a saved pack to send.
func saveKind(toSend bool) xwidget.ButtonKind {
	if toSend {
		return xwidget.Secondary
	}
	return xwidget.Primary
}

func (s *screen) markSent(kind xwidget.ButtonKind) fyne.CanvasObject {
	return ui.CompactButton(kind, "Mark as sent", func() {
		s.desk.Act(s.pack.MarkSent(), "The pack has been marked as sent.", func(command.Receipt) {
			s.saved = nil
			s.show()
		})
	})
}

func (s *screen) savedBanner() fyne.CanvasObject {
	if !s.saved.SamePlans(s.pack) {
		return xwidget.NewBanner(xwidget.BannerWarning, "Plans have changed since you saved this pack", "Do not send that draft. Create a new one.")
	}
	actions := []fyne.CanvasObject{compact("Open folder", func() { ui.OpenSaved(s.desk, s.outbox.Folder) })}
	if !s.pack.Arrival.Closed {
		actions = append(actions, s.markSent(xwidget.Primary))
	}
	if !hasEmail(s.saved.Pack) {
		message := "The pack is in " + s.outbox.Folder + ". It is not encrypted, so only send it to " + s.saved.Arrival.Name + "."
		return xwidget.NewBanner(xwidget.BannerSuccess, "Ready to send", message+whyWeb(*s.saved), actions...)
	}
	message := s.outbox.Advice() + " " + pack.SecureAdvice
	return xwidget.NewBanner(xwidget.BannerSuccess, "Ready to send", message+whyWeb(*s.saved), actions...)
}

// sentBanner says whether the newcomer has the pack as it is now.
func (s *screen) sentBanner() fyne.CanvasObject {
	switch on, changed := s.pack.Sent(); {
	case changed != "":
		return xwidget.NewBanner(xwidget.BannerWarning, "Plans have changed since this pack was sent", "It was sent on "+on.Long()+
			". Send a new one, because "+changed+".", s.markSent(xwidget.Secondary))
	case on.IsZero():
		return xwidget.NewBanner(xwidget.BannerInfo, "Not sent yet", "Settle prepares an email with the pack attached, for you to check and send.", s.markSent(xwidget.Secondary))
	default:
		return xwidget.NewBanner(xwidget.BannerSuccess, "Sent on "+on.Long(), "Their flight, room, pickup, support "+
			"contacts and payment arrangements have not changed since then.")
	}
}

func hasEmail(p *pack.Pack) bool {
	address, _ := members.CheckEmail(p.Arrival.Email) // empty unless it is one address
	return address != ""
}

// save writes the draft email with its files, and opens it.
func (s *screen) save() {
	ok := s.choices.keepPhone()
	s.show() // takes an address that is still being typed
	if !ok {
		s.choices.phoneField.Focus()
		return
	}
	p := *s.pack
	var saved []pack.Saved
	write := writePacks(s.desk, func(context.Context) ([]pack.Member, error) { return []pack.Member{p.WithGaps()}, nil }, &saved)
	show := func(in ui.Outbox) {
		s.outbox, s.saved = in, &saved[0]
		s.show()
	}
	if hasEmail(&p) {
		ui.SaveEmails(s.desk, p.Arrival.Arrival.String(), write, show)
		return
	}
	s.desk.Save("Save in a new folder", p.FileName()+s.desk.Now().In(core.London).Format("-1504"), func(folder string) {
		run := func(ctx context.Context, progress func(int, int)) error { return write(ctx, folder, progress) }
		ui.RunLong(s.desk, "Saving the pack", run, func() { show(ui.Outbox{Folder: folder}) })
	})
}

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "What is in the pack", Body: "The pack only includes what has been arranged. " +
			"It shows an address once the room is confirmed, and a volunteer’s first name once they have accepted. " +
			"It never includes the person’s needs, their answers to questions or any private steps on their checklist."},
		{Heading: "Sending the pack", Body: pack.DraftAdvice},
		{Heading: "The phone guide", Body: "This web page is attached with the PDF. It is designed for screen readers, and works on a phone with no internet " +
			"connection. Unlike the PDF, it can also show emoji and languages such as Malayalam, Tamil and Arabic."},
		{Heading: "After you send the pack", Body: "Select “Mark as sent”. If the person’s flight, room, rent, pickup or support " +
			"contacts change, Settle will ask you to send a new pack."},
		{Heading: "The calendar file", Body: "The calendar file covers the day the person arrives and their first few " +
			"weeks. It does not include names, addresses or phone numbers. " +
			"If you send a new file and an event appears twice, they should delete the older one."},
	}
}
