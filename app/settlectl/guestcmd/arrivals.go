package guestcmd

import (
	"cmp"
	"fmt"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/history"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/sqlite"
)

// ArrivalsCmd lists arrivals.
type ArrivalsCmd struct {
	Org        cli.Organisation `placeholder:"TRUST" help:"Only show arrivals at this organisation."`
	From       core.Date        `placeholder:"DATE" help:"Only show people who land on or after this date."`
	To         core.Date        `placeholder:"DATE" help:"Only show people who land before this date."`
	WithoutBed bool             `help:"Only show people who do not have a bed."`
	Closed     bool             `help:"Include closed arrivals."`
	Text       string           `placeholder:"WORDS" help:"Only show people whose name or alias (the label shown instead of their name) contains these words, or who have this phone number or email address."`
	Lead       string           `placeholder:"PERSON" help:"Only show people who have this recruitment lead. Use an ID from settlectl members."`
	Manager    string           `placeholder:"WORDS" help:"Only show people whose manager's name contains these words."`
	cli.Paging
	cli.ListFlag
}

// arrivalOut is an arrival in a list.
type arrivalOut struct {
	Arrival  string     `json:"arrival"`
	Name     string     `json:"name"`
	Alias    string     `json:"alias"`
	Org      string     `json:"org"`
	Site     string     `json:"site,omitempty"`
	Group    string     `json:"staff_group"`
	Route    string     `json:"route"`
	At       string     `json:"arrives_at"`
	NoTime   bool       `json:"time_not_known,omitempty"` // only the date of At counts
	Airport  string     `json:"airport,omitempty"`
	Nights   int        `json:"nights_wanted"`
	Needs    []string   `json:"needs"`
	People   int        `json:"people"` // who need a bed, with family
	Budget   core.Pence `json:"budget_week_pence,omitempty"`
	Closed   bool       `json:"closed"`
	Booking  string     `json:"booking,omitempty"`
	Bed      string     `json:"bed_state,omitempty"`
	Room     string     `json:"room,omitempty"`
	Title    string     `json:"room_title,omitempty"`
	Ref      string     `json:"ref,omitempty"`
	JoinedTo string     `json:"joined_to,omitempty"`
	Problems []string   `json:"problems,omitempty"` // what the plan lacks
	Ready    *bool      `json:"ready_to_travel,omitempty"`
}

// isReady returns nil if the check does not apply.
func isReady(c travel.Check) *bool {
	if !c.Applies {
		return nil
	}
	return new(c.IsReady())
}

func arrivalRow(r *guests.ArrivalRow) arrivalOut {
	o := arrivalOut{
		Arrival: r.Arrival.String(), Name: r.Name, Alias: r.Alias, Org: r.Org, Site: r.Site, Group: r.Group, Route: r.Route.String(), At: landing(r.At),
		Airport: r.Airport, Nights: r.Nights, Needs: cli.List(r.Needs.Names()), Budget: r.Budget, Closed: r.Closed, Booking: cli.IdText(r.Booking),
		Room: cli.IdText(r.BedRoom), Title: r.BedTitle, Ref: r.Ref, People: r.Needs.Heads(1), JoinedTo: cli.IdText(r.JoinedTo),
	}
	o.NoTime = core.MayLackTime(r.At)
	if !r.Booking.IsZero() {
		o.Bed = r.BedState.String()
	}
	for _, g := range []command.Gap{r.BedGap, r.PickupGap} {
		if g.Kind != 0 {
			o.Problems = append(o.Problems, g.Label())
		}
	}
	return o
}

// landing formats a landing for JSON, without the second that marks a real midday.
func landing(at core.Instant) string {
	if core.MayLackTime(at - 1) {
		at--
	}
	return cli.Instant(at)
}

// bedWords describes the state of an arrival's bed.
func bedWords(r *guests.ArrivalRow) string {
	switch {
	case r.BedGap.Kind != 0 && r.BedState != core.StateRequested:
		return r.BedGap.Words()
	case r.OwnHome:
		return "Not needed (own home)"
	case r.Booking.IsZero() && r.BedArranged:
		return "Arranged outside Settle"
	case r.Booking.IsZero():
		return "No bed"
	}
	return r.BedState.Label()
}

// Run lists them.
func (c *ArrivalsCmd) Run(e *cli.Env) error {
	return e.With(func(s *sqlite.Store, me command.Me) error {
		f := guests.ArrivalFilter{Org: string(c.Org), From: c.From, To: c.To, WithoutBed: c.WithoutBed, Closed: c.Closed, Text: c.Text, Manager: c.Manager}
		if c.Lead != "" {
			lead, err := e.Person(s, c.Lead)
			if err != nil {
				return err
			}
			f.Lead = lead
		}
		rows, err := cli.Pages(c.Limit, c.Offset, func(limit, offset int) ([]guests.ArrivalRow, error) {
			f.Limit, f.Offset = limit, offset
			return s.Arrivals(e.Ctx, f)
		})
		if err != nil {
			return err
		}
		sayWhichArrivals(e, me)
		out, ready := make([]arrivalOut, len(rows)), make([]string, len(rows))
		for i := range rows {
			check, isFinal := travel.Glance(&rows[i], e.Time())
			if !isFinal {
				if check, err = travel.Read(e.Ctx, s, rows[i].Arrival, e.Time()); err != nil {
					return err
				}
			}
			out[i] = arrivalRow(&rows[i])
			if out[i].Ready = isReady(check); check.IsReady() {
				ready[i] = travel.Ready
			} else if check.Applies {
				ready[i] = check.Missing[0].Label
			}
		}
		var cells [][]string
		for i := range rows {
			r := &rows[i]
			cells = append(cells, []string{cli.Short(r.Arrival), r.Name, r.Org, r.Group, core.LandingWords(r.At, "2 January 2006"), r.Airport, fmt.Sprint(r.Nights), bedWords(r), r.BedTitle, ready[i]})
		}
		if err := c.SaveArrivals(e, rows, cells); err != nil {
			return err
		}
		return e.Answer(out, func(p *cli.Paper) { cli.Table(p, strings.Replace(cli.ArrivalHeadings, "LANDS", "ARRIVES", 1), cells) })
	})
}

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
}

// arrivalDetailOut is an arrival's page.
type arrivalDetailOut struct {
	cli.WarningsOut
	arrivalOut
	Given     string       `json:"given_name,omitempty"`
	Family    string       `json:"family_name,omitempty"`
	Email     string       `json:"email,omitempty"`
	Phone     string       `json:"phone,omitempty"`
	Flight    string       `json:"flight,omitempty"`
	Terminal  string       `json:"terminal,omitempty"`
	Note      string       `json:"note,omitempty"`
	Languages []string     `json:"languages"`
	Bookings  []BookingOut `json:"bookings"`
	Pairings  []pairingOut `json:"pairings"`
	Arranged  []string     `json:"arranged,omitempty"` // outside Settle
	Taxi      string       `json:"taxi,omitempty"`
	TaxiPhone string       `json:"taxi_phone,omitempty"`
	TaxiFare  string       `json:"taxi_fare,omitempty"`
	Wish      string       `json:"volunteer_wish,omitempty"`
	ToTravel  []string     `json:"needed_to_travel,omitempty"`

	MetBy       string       `json:"met_by,omitempty"`
	MetByPhone  string       `json:"met_by_phone,omitempty"`
	Buddy       string       `json:"named_buddy,omitempty"`
	BuddyPhone  string       `json:"named_buddy_phone,omitempty"`
	Mentor      string       `json:"named_mentor,omitempty"`
	MentorPhone string       `json:"named_mentor_phone,omitempty"`
	WomensRoom  string       `json:"womens_room,omitempty"`
	InUK        bool         `json:"already_in_uk,omitempty"`
	History     []HistoryOut `json:"history"`
}

// Run shows it.
func (c *ArrivalCmd) Run(e *cli.Env) error {
	if c.Email != nil {
		*c.Email = command.BareEmail(*c.Email)
		if _, err := command.CheckEmail(*c.Email); err != nil {
			return err
		}
	}
	return e.WithID(e.Arrival, c.Arrival, func(s *sqlite.Store, id core.ID) (err error) {
		if c.SameAs != "" {
			if id, err = join(e, s, id, c.SameAs); err != nil {
				return err
			}
		}
		if cmp.Or(c.Wish, c.WomensRoom, c.GivenName, c.FamilyName, c.Email, c.Phone) != nil {
			if _, err = e.Do(s, arrivals.EditPersonal{Arrival: id, Edit: c.edit}); err != nil {
				return err
			}
		}
		if !c.AlreadyInUK.IsZero() {
			if _, err = e.Do(s, arrivals.Start{Arrival: id, FirstDay: c.AlreadyInUK, InUK: true}); err != nil {
				return err
			}
		}
		return showArrival(e, s, id)
	})
}

func (c *ArrivalCmd) edit(p *core.Personal) {
	p.Given = *cmp.Or(c.GivenName, &p.Given)
	p.Family = *cmp.Or(c.FamilyName, &p.Family)
	p.Email = *cmp.Or(c.Email, &p.Email)
	p.Phone = *cmp.Or(c.Phone, &p.Phone)
	p.Wish = *cmp.Or(c.Wish, &p.Wish)
	if c.WomensRoom != nil {
		p.WomensRoom = cli.Known(*c.WomensRoom != "unknown", *c.WomensRoom)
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
	notes, err := NotesAbout(e, s, id)
	if err != nil {
		return err
	}
	starters, err := s.Starters(e.Ctx, []core.ID{id})
	if err != nil {
		return err
	}
	comes, when := "Lands", core.LandingInFull(d.At)
	if starters[id].InUK {
		comes, when = arrivals.Label, "Expected on "+d.At.Date().Long()
	}
	out := arrivalDetailOut{
		arrivalOut: arrivalRow(&d.ArrivalRow), Given: d.Given, Family: d.Family, Email: d.Email, Phone: d.Phone, Flight: d.Flight, Terminal: d.Terminal, Note: d.Note,
		Languages: cli.List(d.Languages), Bookings: []BookingOut{}, Pairings: []pairingOut{},
		MetBy: cli.Known(d.Personal.MeeterWords() != "", d.Personal.MetBy), MetByPhone: cli.Known(d.Personal.MeeterWords() != "", d.Personal.MetByPhone),
		Taxi: d.Personal.Taxi, TaxiPhone: d.Personal.TaxiPhone, TaxiFare: d.Personal.TaxiFare, Wish: d.Personal.VolunteerWish(),
		WomensRoom: d.Personal.WomensRoom, History: HistoryOf(changes), InUK: starters[id].InUK,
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
	for i := range d.Bookings {
		out.Bookings = append(out.Bookings, BookingRow(&d.Bookings[i]))
	}
	for i := range d.Pairings {
		out.Pairings = append(out.Pairings, pairingRow(&d.Pairings[i]))
	}
	return e.Answer(out, func(p *cli.Paper) {
		out.ShowWarnings(p)
		for _, n := range diary.Open(notes) {
			ShowNote(p, &n)
		}
		cli.Lines(p, "Arrival", d.Arrival.String(), "Name", d.Name, "Alias", d.Alias, "Organisation", ref.OrganisationName(d.Org),
			"Waiting to move to", ref.OrganisationName(d.MovingTo), "Workplace", ref.SiteName(d.Site), "Staff group", ref.StaffGroupLabel(d.Group),
			"Route", d.Route.Label(), comes, when, "Airport", d.Airport, "Flight", d.Flight, "Terminal", d.Terminal, "Nights needed", nightsNeeded(d.Nights),
			"Needs", strings.Join(d.Needs.Labels(), ", "), "Bed", bedWords(&d.ArrivalRow), "Email", d.Email, "Phone", d.Phone, "Other needs", d.Note,
			"Taxi", d.Personal.TaxiWords(), "Met by", d.Personal.MeeterWords(), "Wish about a volunteer", out.Wish, "Room for women", out.WomensRoom,
			"Named buddy", strings.TrimSpace(out.Buddy+" "+out.BuddyPhone), "Named mentor", strings.TrimSpace(out.Mentor+" "+out.MentorPhone))
		for _, said := range out.Arranged {
			p.F("%s.\n", said)
		}
		if check.Applies {
			p.F("%s\n", check.Sentence())
		}
		if check.Note != "" {
			p.F("%s.\n", check.Note)
		}
		if len(d.Tasks) > 0 {
			p.F("\n")
			showTasks(p, d.Tasks)
		}
		if len(d.Bookings) > 0 {
			p.F("\n")
			ShowBookings(p, d.Bookings)
		}
		if len(d.Pairings) > 0 {
			p.F("\n")
			showPairings(p, d.Pairings)
		}
		ShowHistory(p, changes)
	})
}

// sayWhichArrivals explains a short list to someone who does not see every arrival.
func sayWhichArrivals(e *cli.Env, me command.Me) {
	if !e.Json && !visibility.Arrivals.OpenTo(me.Roles) {
		e.Say("You can only see the people you give pastoral support to.")
	}
}

func nightsNeeded(n int) string {
	if n == 0 {
		return "Not recorded"
	}
	return fmt.Sprint(n)
}
