package guestcmd

import (
	"cmp"
	"errors"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/history"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

// ArrivalCmd shows an arrival.
type ArrivalCmd struct {
	Arrival string  `arg:"" help:"The ID of the arrival. You can enter just the first 6 characters."`
	SameAs  string  `placeholder:"ARRIVAL" help:"Merge this record with a duplicate for the same person. Settle closes the record that has no bed arranged."`
	Wish    *string `placeholder:"TEXT" help:"Record what they would like in a volunteer, such as 'a woman, please'. You then choose their volunteers yourself. To remove the wish, use --wish \"\"."`

	WomensRoom *string `enum:"yes,no,unknown" placeholder:"ANSWER" help:"Record whether they can have a room for women: yes, no or unknown. The answer is encrypted."`

	AlreadyInUK core.Date `name:"already-in-uk" placeholder:"DATE" help:"Record that they are already in the UK, and start work on this date. This removes any flight."`

	GivenName  *string `placeholder:"NAME" help:"Correct their given name."`
	FamilyName *string `placeholder:"NAME" help:"Correct their family name."`
	Email      *string `placeholder:"ADDRESS" help:"Correct their email address. Use \"\" to remove it."`
	Phone      *string `placeholder:"NUMBER" help:"Correct their phone number. Use \"\" to remove it."`

	Own []string `sep:"none" placeholder:"HEADING=TEXT" help:"Change one of your own columns, such as 'Ward=Elm'. Leave out the text to clear it. You can repeat this option."`
}

// arrivalDetailOut is an arrival's page.
type arrivalDetailOut struct {
	cli.WarningsOut
	arrivalOut
	Given      string           `json:"given_name,omitempty"`
	Family     string           `json:"family_name,omitempty"`
	Email      string           `json:"email,omitempty"`
	Phone      string           `json:"phone,omitempty"`
	Flight     string           `json:"flight,omitempty"`
	Terminal   string           `json:"terminal,omitempty"`
	Note       string           `json:"note,omitempty"`
	Languages  []string         `json:"languages"`
	Bookings   []cli.BookingOut `json:"bookings"`
	Pairings   []pairingOut     `json:"pairings"`
	Arranged   []string         `json:"arranged,omitempty"` // outside Settle
	OtherStays []otherStayOut   `json:"other_stays"`
	Taxi       string           `json:"taxi,omitempty"`
	TaxiPhone  string           `json:"taxi_phone,omitempty"`
	TaxiFare   string           `json:"taxi_fare,omitempty"`
	Wish       string           `json:"volunteer_wish,omitempty"`
	ToTravel   []string         `json:"needed_to_travel,omitempty"`

	MetBy       string           `json:"met_by,omitempty"`
	MetByPhone  string           `json:"met_by_phone,omitempty"`
	Buddy       string           `json:"named_buddy,omitempty"`
	BuddyPhone  string           `json:"named_buddy_phone,omitempty"`
	Mentor      string           `json:"named_mentor,omitempty"`
	MentorPhone string           `json:"named_mentor_phone,omitempty"`
	WomensRoom  string           `json:"womens_room,omitempty"`
	InUK        bool             `json:"already_in_uk,omitempty"`
	History     []cli.HistoryOut `json:"history"`
}

// Run shows it.
func (c *ArrivalCmd) Run(e *cli.Env) error {
	if c.Email != nil {
		*c.Email = members.BareEmail(*c.Email)
		if _, err := members.CheckEmail(*c.Email); err != nil {
			return err
		}
	}
	cells, err := c.cells()
	if err != nil {
		return err
	}
	return e.WithID(e.Arrival, c.Arrival, func(s *sqlite.Store, id core.ID) (err error) {
		if c.SameAs != "" {
			if id, err = mergeArrivals(e, s, id, c.SameAs); err != nil {
				return err
			}
		}
		if cmp.Or(c.Wish, c.WomensRoom, c.GivenName, c.FamilyName, c.Email, c.Phone) != nil {
			if _, err = e.Do(s, arrivals.EditPersonal{Arrival: id, Edit: c.edit}); err != nil {
				return err
			}
		}
		if !c.AlreadyInUK.IsZero() {
			if _, err = e.Do(s, arrivals.SetFirstWorkingDay{Arrival: id, FirstDay: c.AlreadyInUK, InUK: true}); err != nil {
				return err
			}
		}
		if len(cells) > 0 {
			if _, err = e.Do(s, arrivals.SetOwnColumns{Arrival: id, Cells: cells}); err != nil {
				return err
			}
		}
		return showArrival(e, s, id)
	})
}

func (c *ArrivalCmd) cells() (guests.OwnColumns, error) {
	var cells guests.OwnColumns
	for _, typed := range c.Own {
		heading, text, found := strings.Cut(typed, "=")
		if !found {
			return nil, cli.UsageError{Err: errors.New("--own needs a heading and its text, such as 'Ward=Elm'")}
		}
		cells = append(cells, guests.Cell{Heading: heading, Text: text})
	}
	return cells, nil
}

func (c *ArrivalCmd) edit(p *core.Personal) {
	p.Given = *cmp.Or(c.GivenName, &p.Given)
	p.Family = *cmp.Or(c.FamilyName, &p.Family)
	p.Email = *cmp.Or(c.Email, &p.Email)
	p.Phone = *cmp.Or(c.Phone, &p.Phone)
	p.Wish = *cmp.Or(c.Wish, &p.Wish)
	if c.WomensRoom != nil {
		p.WomensRoom = cli.If(*c.WomensRoom != "unknown", *c.WomensRoom)
	}
}

func showArrival(e *cli.Env, s *sqlite.Store, id core.ID) error {
	d, err := s.ArrivalDetail(e.Ctx, id)
	if err != nil {
		return err
	}
	ref, err := e.Reference()
	if err != nil {
		return err
	}
	changes, err := history.OfGuest(e.Ctx, s, ref, id)
	if err != nil {
		return err
	}
	notes, err := cli.NotesAbout(e, s, id)
	if err != nil {
		return err
	}
	starters, err := s.Starters(e.Ctx, []core.ID{id})
	if err != nil {
		return err
	}
	comes, when := "Lands", core.LandingInFull(d.At)
	if starters[id].InUK {
		comes, when = arrivals.InUKLabel, "Expected on "+d.At.Date().Long()
	}
	out := arrivalDetailOut{
		arrivalOut: arrivalRow(&d.ArrivalRow), Given: d.Given, Family: d.Family, Email: d.Email, Phone: d.Phone, Flight: d.Flight, Terminal: d.Terminal, Note: d.Note,
		Languages: cli.OrEmpty(d.Languages), Bookings: []cli.BookingOut{}, Pairings: []pairingOut{},
		MetBy: cli.If(d.Personal.MeeterWords() != "", d.Personal.MetBy), MetByPhone: cli.If(d.Personal.MeeterWords() != "", d.Personal.MetByPhone),
		Taxi: d.Personal.Taxi, TaxiPhone: d.Personal.TaxiPhone, TaxiFare: d.Personal.TaxiFare, Wish: d.Personal.VolunteerWish(),
		WomensRoom: d.Personal.WomensRoom, History: cli.HistoryOf(changes), InUK: starters[id].InUK,
		Buddy: d.Personal.Buddy, BuddyPhone: d.Personal.BuddyPhone, Mentor: d.Personal.Mentor, MentorPhone: d.Personal.MentorPhone,
	}
	check, err := travel.Read(e.Ctx, s, id, e.Time())
	if err != nil {
		return err
	}
	if out.WarningsOut, err = e.WarningsAbout(s, caution.OfGuest(&d)); err != nil {
		return err
	}
	out.Ready, out.ToTravel = isReady(check), check.Codes()
	if d.OwnHome && !d.Home.From.IsZero() {
		d.Arranged = append(d.Arranged, core.Arrangement{Gap: core.GapBed, Days: core.Range{From: d.Home.From}})
	}
	for _, a := range d.Arranged {
		out.Arranged = append(out.Arranged, d.ArrangedWords(a))
	}
	out.OtherStays = otherStaysOut(d.OtherStays)
	stays, err := readStays(e, s, []guests.ArrivalRow{d.ArrivalRow})
	if err != nil {
		return err
	}
	out.Stay = stayOutOf(stays[d.Arrival])
	for i := range d.Bookings {
		out.Bookings = append(out.Bookings, cli.BookingOutOf(&d.Bookings[i]))
	}
	for i := range d.Pairings {
		out.Pairings = append(out.Pairings, pairingRow(&d.Pairings[i]))
	}
	return e.Answer(out, func(p *cli.Paper) {
		out.ShowWarnings(p)
		for _, n := range diary.Open(notes) {
			cli.ShowNote(p, &n)
		}
		cli.Pairs(p, "Arrival", d.Arrival.String(), "Name", d.Name, "Alias", d.Alias, "Organisation", ref.OrganisationName(d.Org),
			"Waiting to move to", ref.OrganisationName(d.MovingTo), "Workplace", ref.SiteName(d.Site), "Staff group", ref.StaffGroupLabel(d.Group),
			"Route", d.Route.Label(), comes, when, "Airport", d.Airport, "Flight", d.Flight, "Terminal", d.Terminal, "Nights needed", nightsNeeded(d.Nights),
			"Needs", strings.Join(d.Needs.Labels(), ", "), "Bed", bedWords(&d.ArrivalRow, stays[d.Arrival]), "Email", d.Email, "Phone", d.Phone, "General note", d.Note,
			"Taxi", d.Personal.TaxiWords(), "Met by", d.Personal.MeeterWords(), "Wish about a volunteer", out.Wish, "Room for women", out.WomensRoom,
			"Named buddy", strings.TrimSpace(out.Buddy+" "+out.BuddyPhone), "Named mentor", strings.TrimSpace(out.Mentor+" "+out.MentorPhone))
		showOwnColumns(p, d.Own)
		for _, said := range out.Arranged {
			p.Printf("%s.\n", said)
		}
		if check.Applies {
			p.Printf("%s\n", check.Sentence())
		}
		if check.Note != "" {
			p.Printf("%s.\n", check.Note)
		}
		if len(d.Tasks) > 0 {
			p.Printf("\n")
			showTasks(p, d.Tasks)
		}
		if len(d.Bookings) > 0 {
			p.Printf("\n")
			cli.ShowBookings(p, d.Bookings)
		}
		showOtherStays(p, d.OtherStays)
		if len(d.Pairings) > 0 {
			p.Printf("\n")
			showPairings(p, d.Pairings)
		}
		cli.ShowHistory(p, changes)
	})
}

// mergeArrivals merges two arrivals and returns the one that remains.
func mergeArrivals(e *cli.Env, s *sqlite.Store, id core.ID, other string) (core.ID, error) {
	twin, err := e.Arrival(s, other)
	if err != nil {
		return id, err
	}
	var choices amend.MergeChoices
	r, err := s.Do(e.Ctx, amend.SamePerson{Arrival: id, Other: twin, Choices: &choices})
	if err != nil {
		return id, err
	}
	cli.WarnOfDroppedValues(e, &choices)
	return r.Subjects[0], nil // the remaining arrival is changed first
}
