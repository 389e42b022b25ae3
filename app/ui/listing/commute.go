package listing

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// CommuteQuestion is the fields that ask how a guest would get from a room to work.
type CommuteQuestion struct {
	Workplace, Way, Minutes *xwidget.Field

	site, way *xwidget.Select
	minutes   *xwidget.NumberField
}

// NewCommuteQuestion starts with the room's answer for a site. If that is empty, it is the last that was answered, or the user's main site.
func NewCommuteQuestion(desk ui.Desk, room *core.Room, site string) *CommuteQuestion {
	ref := desk.Reference()
	if n := len(room.Commutes); n > 0 {
		site = cmp.Or(site, room.Commutes[n-1].Site)
	}
	site = rooms.Workplace(ref, site, desk.Me().Org).Code
	workplaces, _ := ref.SitesLocalFirst(desk.Me().Org)
	if current, ok := ref.Workplace(site); ok && !slices.Contains(workplaces, current) {
		workplaces = slices.Insert(workplaces, 0, current)
	}
	var sites []xwidget.Option
	for _, w := range workplaces {
		sites = append(sites, xwidget.Option{Value: w.Code, Label: w.Name, Note: w.Postcode})
	}
	ways := []xwidget.Option{{Label: "Not checked"}}
	for _, w := range rooms.TravelModes {
		ways = append(ways, xwidget.Option{Value: w.Code, Label: w.Label})
	}
	q := &CommuteQuestion{minutes: xwidget.NewNumberField(1, rooms.MaxCommuteMinutes)}
	q.site = xwidget.NewSelect("Select a workplace", sites, func(o xwidget.Option) {
		if len(room.Commutes) > 0 { // or one hospital's answer would be saved for another
			q.Write(core.Commute(rooms.CommuteTo(room, o.Value)))
		}
	})
	q.way = xwidget.NewSelect("Not checked", ways, func(o xwidget.Option) {
		if !isTimed(o.Value) {
			q.minutes.SetText("")
		}
	})
	q.Workplace = xwidget.NewField("Travel to", "", q.site)
	q.Way = xwidget.NewField("How they would travel", "", q.way)
	q.Minutes = xwidget.NewField("Minutes from door to door", "Settle rounds this up to the next 5 minutes.", q.minutes)
	q.Write(core.Commute(rooms.CommuteTo(room, site)))
	return q
}

func isTimed(way string) bool { return way != "" && way != rooms.TravelNone }

// Fields returns the fields in their order.
func (q *CommuteQuestion) Fields() []*xwidget.Field {
	return []*xwidget.Field{q.Workplace, q.Way, q.Minutes}
}

// Write fills in an answer.
func (q *CommuteQuestion) Write(c core.Commute) {
	q.site.SetValue(c.Site)
	q.way.SetValue(c.By)
	q.minutes.SetText("")
	if c.Minutes > 0 {
		q.minutes.SetValue(c.Minutes)
	}
}

// Read returns the answer.
func (q *CommuteQuestion) Read() core.Commute {
	minutes, _ := q.minutes.Value() // Check reports the error
	return core.Commute{Site: q.site.Value(), By: q.way.Value(), Minutes: minutes}
}

// Check shows any problem at its field.
func (q *CommuteQuestion) Check() {
	for _, f := range q.Fields() {
		f.SetError("")
	}
	_, err := q.minutes.Value()
	switch c := q.Read(); {
	case c.By != "" && c.Site == "":
		q.Workplace.SetError("Select the workplace.")
	case c.By == "" && q.minutes.Text() != "":
		q.Way.SetError("Select how they would travel.")
	case isTimed(c.By) && q.minutes.Text() == "":
		q.Minutes.SetError("Enter the travel time in minutes.")
	case isTimed(c.By):
		q.Minutes.Check(err)
	}
}

// CommuteCard shows a room's journeys, starting with the one to a guest's workplace. site may be empty.
func CommuteCard(desk ui.Desk, room *core.Room, site string) fyne.CanvasObject {
	ref, content := desk.Reference(), xwidget.VBox(look.Space8)
	if site != "" || len(room.Commutes) == 0 {
		trip := rooms.TripTo(room, rooms.Workplace(ref, site, ""))
		content.Add(xwidget.NewText(xwidget.Body, trip.Sentence()))
	}
	for _, c := range room.Commutes {
		if c.Site != site {
			content.Add(xwidget.NewText(xwidget.Body, ref.SiteName(c.Site)+": "+rooms.CommuteAnswer(c).Label()))
		}
	}
	if room.MayStateCommute(desk.Me().Actor) {
		content.Add(xwidget.Flow(0, xwidget.NewButton(xwidget.Secondary, "Record travel time", func() { askCommute(desk, room, site) })))
	}
	return xwidget.NewTitledCard("Getting to work", content)
}

func askCommute(desk ui.Desk, room *core.Room, site string) {
	q := NewCommuteQuestion(desk, room, site)
	ui.ActForm{
		Title: "Getting to work", Body: rooms.CommuteQuestion + " Leads at every trust can see your answer.",
		Verb: "Save travel time", Toast: "The travel time has been saved.", Fields: q.Fields(),
		Command: func() command.Command {
			q.Check()
			return rooms.StateCommute{Room: room.ID, Commute: q.Read()}
		},
	}.Show(desk)
}
