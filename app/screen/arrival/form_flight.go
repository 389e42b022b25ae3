package arrival

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
)

func (f *form) flight() *xwidget.Details {
	p := &f.personal
	airport, terminal := f.airport()
	start := f.firstDay()
	taxiPhone := f.text("Taxi phone", "The number they can call from the airport", 40, &p.TaxiPhone)
	f.named["airport"], f.named["start"], f.named["taxi-phone"] = airport, start, taxiPhone
	rows := []fyne.CanvasObject{
		pair(airport, start),
		pair(f.text("Flight number", "Leave this blank if you do not know it", 20, &p.Flight), terminal),
		pair(f.text("Taxi firm", "This is shown in their arrival pack", 80, &p.Taxi), taxiPhone),
	}
	if f.id.IsZero() {
		rows = append(rows, f.taxiBooked())
	}
	return fold("Flight, taxi and first working day", rows...)
}

// airport clears the recorded terminal when another airport is chosen, so that a driver is not sent to the wrong one.
func (f *form) airport() (airport, terminal *xwidget.Field) {
	options := []xwidget.Option{{Label: "Not flying, or not known yet"}}
	nearestFirst, _ := f.s.desk.Reference().AirportsLocalFirst()
	for _, a := range nearestFirst {
		options = append(options, xwidget.Option{Value: a.Code, Label: a.Name, Note: a.Code})
	}
	input := xwidget.NewTextField("")
	input.MaxLength = 20
	terminal = xwidget.NewField("Terminal", "This helps the person who is meeting them", f.bind(input, &f.personal.Terminal))
	choice := f.selection("Select an airport", options, &f.facts.Airport)
	choice.OnChanged = func(o xwidget.Option) {
		if was := f.was.Facts.Airport; was != "" && o.Value != was && input.Text() == f.was.Personal.Terminal {
			input.SetText("")
		}
	}
	return xwidget.NewField("Airport", "", choice), terminal
}

// reportedFlight keeps the person's own words in view while the user enters them.
func reportedFlight(m arrivals.ArrivalMessage) fyne.CanvasObject {
	words := "Read the email in your mailbox for the new flight."
	if m.Words != "" {
		words = "They wrote: “" + m.Words + "”."
	}
	return xwidget.NewBanner(xwidget.BannerInfo, "", words+" When you save a new flight, their email will be marked as followed up.")
}

// withFollowUp returns what to save, and what to say afterwards. Entering a reported flight deals with its email.
func (f *form) withFollowUp(c arrivals.ChangeArrival) (command.Command, string) {
	isSame := c.Facts.At == f.was.Facts.At && c.Facts.Airport == f.was.Facts.Airport &&
		c.Personal.Flight == f.was.Personal.Flight && c.Personal.Terminal == f.was.Personal.Terminal
	if f.reported == nil || isSame {
		return c, "Your changes have been saved."
	}
	both := []command.Command{c, arrivals.FollowUpMessage{Arrival: f.id, Key: f.reported.Key}}
	return command.Batch{Commands: both}, "The new flight has been saved, and their email is marked as followed up."
}
