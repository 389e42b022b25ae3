package offer

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// recentDays is how many days after landing an arrival is still offered for asking.
const recentDays = 120

// requestDialog is the dialog in which a lead asks for an arrival.
type requestDialog struct {
	s       *screen
	rows    map[string]guests.ArrivalRow
	who     *xwidget.Select
	on      *xwidget.DateField
	at      *xwidget.ClockField
	note    *xwidget.TextField
	fWho    *xwidget.Field
	fOn     *xwidget.Field
	fAt     *xwidget.Field
	summary *xwidget.ErrorSummary
	close   func()

	content  *fyne.Container
	warning  *xwidget.Banner
	notes    *fyne.Container
	warned   string
	checking ui.Latest
	sending  bool
}

// ask reads who may be asked for, then opens the dialog.
func (s *screen) ask() {
	f := guests.ArrivalFilter{From: core.DateOf(s.desk.Now()) - recentDays, Limit: 1000}
	if s.detail.Facts.Kind == core.OfferPickup {
		f.From = core.DateOf(s.desk.Now())
	}
	if !s.desk.Me().Roles.Has(core.RoleCoordinator) {
		f.Org = s.desk.Me().Org
	}
	read := func(ctx context.Context) ([]guests.ArrivalRow, error) { return s.data.Arrivals(ctx, f) }
	ui.LoadOrFail(s.desk, &s.coming, read, s.askAmong)
}

func (s *screen) askAmong(rows []guests.ArrivalRow) {
	a := &requestDialog{s: s, rows: map[string]guests.ArrivalRow{}}
	options := []xwidget.Option{}
	if s.arrival != nil {
		rows = append([]guests.ArrivalRow{s.arrival.ArrivalRow}, rows...)
	}
	for _, r := range rows {
		key := r.Arrival.String()
		if _, twice := a.rows[key]; twice || !s.drivesTo(r.Airport) {
			continue
		}
		a.rows[key] = r
		options = append(options, xwidget.Option{Value: key, Label: name(r), Note: strings.TrimSpace(r.At.Date().Short() + " " + r.Airport)})
	}
	if len(options) == 0 {
		s.desk.Toast("This volunteer cannot help any of the people on the Arrivals page. "+
			"To request help for someone new, add them to that page first.", nil)
		return
	}
	a.build(options)
	if s.arrival != nil {
		a.who.SetValue(s.arrival.Arrival.String())
		a.chosen()
	}
	if s.detail.Facts.Kind.OneOff() {
		a.content.Add(xwidget.Columns(2, 180, look.Space16, a.fOn, a.fAt))
	}
	a.content.Add(xwidget.NewField("Note for the volunteer (optional)", "Only the volunteer and your recruitment leads can "+
		"see this. Do not include health, faith or immigration details.", a.note))
	who := cmp.Or(s.detail.Volunteer, "the volunteer")
	a.close = s.desk.Dialog("Request help from "+who, a.content,
		ui.Verb{Text: "Send request", Kind: xwidget.Primary, Do: func() bool {
			a.send()
			return false
		}},
		ui.Verb{Text: "Not now", Kind: xwidget.Secondary})
}

// drivesTo reports whether the volunteer serves an airport. It matters only for a pickup.
func (s *screen) drivesTo(airport string) bool {
	f := s.detail.Facts
	return f.Kind != core.OfferPickup || len(f.Airports) == 0 || airport == "" || slices.Contains(f.Airports, airport)
}

func name(r guests.ArrivalRow) string {
	if r.Name != "" {
		return r.Name
	}
	return r.Alias
}

func (a *requestDialog) build(options []xwidget.Option) {
	a.who = xwidget.NewSelect("Select a person", options, func(xwidget.Option) { a.chosen() })
	a.on = xwidget.NewDateField(nil)
	a.on.Ahead = a.s.detail.Facts.Kind == core.OfferPickup
	a.on.Now = a.s.desk.Now
	a.at = xwidget.NewClockField()
	a.note = xwidget.NewTextArea(3, core.MaxProse)
	a.fWho = xwidget.NewField("Who needs this help?", "", a.who)
	a.fOn = xwidget.NewField("Date", "Use a past date if they have already had this help", a.on)
	a.fAt = xwidget.NewField("Time", "Enter the UK time, for example 14:30", a.at)
	if a.s.detail.Facts.Kind == core.OfferPickup {
		a.fOn.Hint, a.fAt.Hint = "Enter the date when the flight lands", "UK time. Leave this blank if the landing time is not known"
	}
	a.summary = xwidget.NewErrorSummary(a.fWho, a.fOn, a.fAt)
	a.warning = xwidget.NewBanner(xwidget.BannerWarning, "", "")
	a.warning.Hide()
	a.notes = xwidget.VBox(0)
	a.notes.Hide()
	a.content = xwidget.VBox(look.Space16, a.summary, a.warning, a.notes, a.fWho)
}

// chosen presets the time of a pickup, and shows any warning about this person and this volunteer.
func (a *requestDialog) chosen() {
	r, ok := a.rows[a.who.Value()]
	if !ok {
		return
	}
	if a.s.detail.Facts.Kind == core.OfferPickup {
		a.on.SetValue(r.At.Date().Time())
		if a.at.SetText(""); !core.MayLackTime(r.At) {
			a.at.SetText(r.At.Time().In(core.London).Format("15:04"))
		}
	}
	a.check(volunteers.AskVolunteer{Offer: a.s.detail.Offer, Arrival: r.Arrival}, func(advice, bool) {})
}

// send asks, or says in the dialog what is wrong.
func (a *requestDialog) send() {
	s := a.s
	r, known := a.rows[a.who.Value()]
	a.fWho.SetError("")
	if !known {
		a.fWho.SetError("Select who needs this help")
	}
	var at core.Instant
	if s.detail.Facts.Kind.OneOff() {
		at = a.instant()
	}
	if !a.summary.Update() {
		return
	}
	request := volunteers.AskVolunteer{Offer: s.detail.Offer, Arrival: r.Arrival, At: at, Note: a.note.Text()}
	a.check(request, func(found advice, seen bool) {
		switch {
		case found.askedEnough:
			a.summary.Update("You cannot ask this volunteer at the moment. Choose someone else, or try again later.")
		case a.sending: // a second press
		case len(found.cautions) == 0 || seen:
			a.sending = true
			shown := caution.Shown(request, found.cautions...)
			s.desk.Try(shown, s.sentWords(name(r), at), func(saved command.Receipt) {
				a.close()
				s.load()
				if len(saved.Began) > 0 {
					bookcall.Volunteer(s.desk, s.data, saved.Began[0], func() {})
				}
			}, func(err error) {
				a.sending = false
				a.summary.Update(core.Sentence(err))
			})
		}
	})
}

func (s *screen) sentWords(guest string, at core.Instant) string {
	isPast := !at.IsZero() && s.detail.Facts.Kind.Latest(at) <= core.InstantOf(s.desk.Now())
	if isPast {
		return "You have added " + guest + " to the help on " + at.Date().Long() + "."
	}
	return "You have asked " + cmp.Or(s.detail.Volunteer, "the volunteer") + " to help " + guest + "."
}

// advice is what a lead should know about a request.
type advice struct {
	cautions    []string
	notes       []string
	askedEnough bool
}

// adviceFor ignores a refusal, because the form may not be complete yet.
func adviceFor(v command.View, request volunteers.AskVolunteer) (advice, error) {
	all, _ := caution.Before(v, request)
	limit, err := match.CautionFor(v, request)
	return advice{all.Warnings().Sentences(caution.Read), all.Notes(), limit.AskedEnough}, err
}

// check shows the advice. seen reports whether it was already on the screen.
func (a *requestDialog) check(request volunteers.AskVolunteer, then func(found advice, seen bool)) {
	ui.Load(a.s.desk.Work(), &a.checking, func(ctx context.Context) (advice, error) {
		return match.Read(ctx, a.s.data, adviceFor, request)
	}, func(found advice, err error) {
		if err != nil {
			a.summary.Update(core.Sentence(err))
			return
		}
		words := strings.Join(found.cautions, "\n")
		seen := words == a.warned
		a.warned, a.warning.Hidden = words, words == ""
		a.warning.Set(xwidget.BannerWarning, "Before you send this request", words)
		a.notes.Objects, a.notes.Hidden = []fyne.CanvasObject{standing.Notes(found.notes)}, len(found.notes) == 0
		a.content.Refresh()
		then(found, seen)
	})
}

// instant returns the time of a one-off pairing, or sets errors on its fields.
func (a *requestDialog) instant() core.Instant {
	on, errOn := a.on.Value()
	hour, minute, errAt := a.at.Value()
	a.fOn.SetError("")
	a.fAt.SetError("")
	pickup := a.s.detail.Facts.Kind == core.OfferPickup
	if lands := a.rows[a.who.Value()].At; pickup && a.at.Text() == "" && errOn == nil && lands == core.LandingOn(ui.DateOf(on)) {
		return lands
	}
	if errOn != nil || on.IsZero() {
		a.fOn.SetError("Enter a date, for example 7 12 2026")
	}
	if errAt != nil {
		a.fAt.SetError("Enter a time, for example 14:30")
	}
	if errOn != nil || errAt != nil || on.IsZero() {
		return 0
	}
	at := time.Date(on.Year(), on.Month(), on.Day(), hour, minute, 0, 0, core.London)
	if pickup {
		return core.LandingAt(at)
	}
	return core.InstantOf(at)
}
