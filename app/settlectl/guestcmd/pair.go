package guestcmd

import (
	"cmp"
	"fmt"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// PairingsCmd lists arrivals with their volunteers.
type PairingsCmd struct {
	Mine    bool   `help:"Only show matches where you are the volunteer or the lead."`
	Open    bool   `help:"Only show matches that are active or are waiting for a reply."`
	Arrival string `placeholder:"ARRIVAL" help:"Only show matches for this arrival."`
	Limit   int    `default:"100" help:"The maximum number of rows to show. Use 0 for all. Default: 100."`
}

// pairingOut is a pairing in a list.
type pairingOut struct {
	Pairing   string `json:"pairing"`
	Offer     string `json:"offer"`
	Kind      string `json:"kind"`
	State     string `json:"state"`
	Arrival   string `json:"arrival"`
	Guest     string `json:"guest"`
	Volunteer string `json:"volunteer"`
	At        string `json:"at,omitempty"`
	Deadline  string `json:"deadline,omitempty"`
	Contacts  int    `json:"contacts"`
	Flight    string `json:"flight,omitempty"`
	Airport   string `json:"airport,omitempty"`
	Terminal  string `json:"terminal,omitempty"`
	Phone     string `json:"phone,omitempty"`
	Email     string `json:"email,omitempty"`
	Note      string `json:"note,omitempty"`

	Destination    string `json:"destination,omitempty"`
	Party          int    `json:"party,omitempty"`
	ContactBy      string `json:"contact_by,omitempty"`
	VolunteerPhone string `json:"volunteer_phone,omitempty"`
	Begins         string `json:"begins,omitempty"`
	Job            string `json:"job,omitempty"`
	Lead           string `json:"lead,omitempty"`
	NoTime         bool   `json:"time_not_known,omitempty"`
	NewLanding     string `json:"new_landing,omitempty"` // that the driver has yet to confirm
	cli.ClearanceOut
}

func pairingRow(r *volunteers.PairingRow) pairingOut {
	return pairingOut{
		Pairing: r.Pairing.String(), Offer: r.Offer.String(), Kind: r.Kind.String(), State: r.State.String(), Arrival: cli.IDText(r.Arrival), Guest: r.Guest,
		Volunteer: r.Volunteer, At: landing(r.At), Deadline: landing(r.Deadline), Contacts: len(r.Contacts),
		Flight: r.Flight, Airport: r.Airport, Terminal: r.Terminal, Phone: r.Phone, Email: r.Email, Note: r.Note,
		Destination: r.Destination, Party: r.Party, ContactBy: r.ContactBy, VolunteerPhone: r.VolunteerPhone, Begins: r.Begins.String(),
		Job: r.Job, Lead: r.Lead, NewLanding: landing(r.Lands), ClearanceOut: cli.ClearanceOf(r.Clearance),
		NoTime: r.Kind == core.OfferPickup && core.MayLackTime(r.At),
	}
}

func showPairings(p *cli.Paper, rows []volunteers.PairingRow) {
	var cells [][]string
	for _, r := range rows {
		at := ""
		if !r.At.IsZero() {
			at = r.Kind.When(r.At)
		}
		if !r.Lands.IsZero() {
			at = r.Kind.When(r.Lands) + " (flight changed, driver to confirm)"
		}
		status := cli.StatusWithStop(r.State.Label(), r.Clearance)
		cells = append(cells, []string{cli.ShortID(r.Pairing), r.Kind.Label(), status, r.Guest, r.Volunteer, at, fmt.Sprint(len(r.Contacts)), strings.Join(r.Details(), ", ")})
	}
	cli.Table(p, "MATCH|HELP|STATUS|GUEST|VOLUNTEER|WHEN|CONTACTS|DETAILS", cells)
}

// Run lists them.
func (c *PairingsCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		f := volunteers.PairingFilter{Mine: c.Mine, Open: c.Open}
		if c.Limit > 0 {
			f.Limit = c.Limit + 1 // to find out whether there are more
		}
		if c.Arrival != "" {
			var err error
			if f.Arrival, err = e.ArrivalOrColleague(s, c.Arrival); err != nil {
				return err
			}
		}
		rows, err := s.Pairings(e.Ctx, f)
		if err != nil {
			return err
		}
		if c.Limit > 0 && len(rows) > c.Limit {
			rows = rows[:c.Limit]
			defer e.Say("There are more matches than the %d shown. To see them all, add --limit 0.", c.Limit)
		}
		out := make([]pairingOut, len(rows))
		for i := range rows {
			out[i] = pairingRow(&rows[i])
		}
		return e.Answer(out, func(p *cli.Paper) { showPairings(p, rows) })
	})
}

// PairCmd is the pairing state machine.
type PairCmd struct {
	Ask         pairAskCmd         `cmd:"" help:"Ask one volunteer, or ask several one after another."`
	Accept      pairAcceptCmd      `cmd:"" help:"Accept a request."`
	Decline     pairDeclineCmd     `cmd:"" help:"Decline a request."`
	StillGo     pairStillGoCmd     `cmd:"" help:"Confirm that the driver can still go after a flight has changed."`
	Keep        pairKeepCmd        `cmd:"" help:"Keep a volunteer after you have checked a change to their offer or approval."`
	Replace     pairReplaceCmd     `cmd:"" help:"Cancel a match whose volunteer has not been in touch, and list the person as waiting for help."`
	Stop        pairStopCmd        `cmd:"" help:"Stop helping someone. You do not need to give a reason. Settle will look for another volunteer."`
	TakeBack    pairTakeBackCmd    `cmd:"" help:"Withdraw a request, or cancel one that was accepted."`
	Done        pairDoneCmd        `cmd:"" help:"Record that one-off help, such as an airport pickup, took place. Before you use --all, use not-done for anyone who did not come."`
	NotDone     pairNotDoneCmd     `cmd:"" help:"Record that one-off help, such as an airport pickup, did not take place."`
	End         pairEndCmd         `cmd:"" help:"Record that ongoing help, such as mentoring, has finished."`
	Contact     pairContactCmd     `cmd:"" help:"Record that you have been in touch with the person you are helping. Settle does not record what you talked about."`
	Phone       pairPhoneCmd       `cmd:"" help:"Add the volunteer’s phone number to the arrival pack."`
	WantsToMove pairWantsToMoveCmd `cmd:"" help:"Tell the recruitment lead that a guest wants to move to another room. The host will not be told."`
}

// printPairingState prints a pairing's state. warned is set if the user has already been given any warning.
func printPairingState(e *cli.Env, s *sqlite.Store, id core.ID, warned bool) error {
	r, err := pairingByID(e, s, id)
	if err != nil {
		return err
	}
	e.Warn(cli.If(!warned, r.Clearance.Warning()))
	sayIfUnconfirmed(e, r)
	return e.Answer(struct {
		Pairing string `json:"pairing"`
		State   string `json:"state"`
		cli.ClearanceOut
	}{id.String(), r.State.String(), cli.ClearanceOf(r.Clearance)}, func(p *cli.Paper) {
		p.Printf("%s  %s: %s for %s (volunteer: %s)\n", cli.ShortID(id), r.State.Label(), r.Kind.Label(), cli.OneLine(r.Guest), cli.OneLine(r.Volunteer))
	})
}

func sayIfUnconfirmed(e *cli.Env, r volunteers.PairingRow) {
	if r.Consented {
		e.Say("This request has been accepted. It will be confirmed automatically when the computer that manages this offer next connects.")
		cli.SayCover(e, r.Cover)
	}
}

func pairingByID(e *cli.Env, s *sqlite.Store, id core.ID) (volunteers.PairingRow, error) {
	rows, err := s.Pairings(e.Ctx, volunteers.PairingFilter{IDPrefix: id.String()})
	if len(rows) == 0 {
		return volunteers.PairingRow{}, cmp.Or(err,
			error(core.Errorf(core.NotFound, "Settle cannot find this match. To list the matches, run settlectl pairings.")))
	}
	return rows[0], err
}

// pairingArg is the pairing that a command is about.
type pairingArg struct {
	Pairing string `arg:"" help:"The ID of the match. You can enter just the first 6 characters."`
}

func (p *pairingArg) act(e *cli.Env, command func(id core.ID) command.Command) error {
	return e.WithID(e.Pairing, p.Pairing, func(s *sqlite.Store, id core.ID) error {
		if _, err := e.Do(s, command(id)); err != nil {
			return err
		}
		return printPairingState(e, s, id, false)
	})
}

// pairAcceptCmd accepts a request.
type pairAcceptCmd struct {
	outingArg
	Phone   string `help:"Your phone number, to include in the person's arrival pack. Default for a pickup: the number in the driver's contact details." xor:"phone"`
	NoPhone bool   `help:"Leave the driver's number out of the arrival pack." xor:"phone"`
	Told    bool   `help:"Show what to tell the volunteer and record that you have told them."`
}

// Run accepts it.
func (c *pairAcceptCmd) Run(e *cli.Env) error {
	if c.All {
		return c.forEach(e, func(s *sqlite.Store, id core.ID) error {
			if _, err := e.Do(s, volunteers.AcceptPairing{Pairing: id, Phone: c.Phone}); err != nil {
				return err
			}
			return c.tell(e, s, id)
		})
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		id, err := e.Pairing(s, c.Pairing)
		if err != nil {
			return err
		}
		accept := volunteers.AcceptPairing{Pairing: id, Phone: c.Phone, NoPhone: c.NoPhone}
		if err := s.WithView(e.Ctx, func(v command.View) error {
			o, err := v.OfferOfPairing(id)
			if err == nil && o.Facts.Volunteer == me.Person && o.Keeper == v.Actor().Device { // anyone else gets a caution
				accept.Lands, accept.Airport = volunteers.NewLanding(v, id)
			}
			return err
		}); err != nil {
			return err
		}
		if _, err := e.Do(s, accept); err != nil {
			return err
		}
		if !accept.Lands.IsZero() {
			e.Warn(coming.FlightChanged(accept.Lands, accept.Airport) + " If you cannot go then, run: " + cli.ShellLine("pair stop", cli.ShortID(id)))
		}
		if err := c.tell(e, s, id); err != nil {
			return err
		}
		return printPairingState(e, s, id, false)
	})
}

// pairStillGoCmd moves a pickup to the new landing.
type pairStillGoCmd struct{ pairingArg }

// Run agrees to the landing that this computer shows.
func (c *pairStillGoCmd) Run(e *cli.Env) error {
	return e.WithID(e.Pairing, c.Pairing, func(s *sqlite.Store, id core.ID) error {
		still := volunteers.StillGo{Pairing: id}
		if err := s.WithView(e.Ctx, func(v command.View) error {
			o, err := v.OfferOfPairing(id)
			if err != nil {
				return err
			}
			p, _ := o.PairingByID(id) // the offer was found by it
			a, err := v.Arrival(p.Facts.Arrival)
			if err == nil {
				still.Lands, still.Airport = a.Facts.At, a.Facts.Airport
			}
			return err
		}); err != nil {
			return err
		}
		if _, err := e.Do(s, still); err != nil {
			return err
		}
		e.Say("The pickup is confirmed for the landing on %s.", cli.OneLine(strings.TrimSpace(core.LandingInFull(still.Lands)+" "+still.Airport)))
		return printPairingState(e, s, id, false)
	})
}

// pairDeclineCmd declines a request.
type pairDeclineCmd struct {
	outingArg
	cli.ReasonFlag
}

// Run declines it.
func (c *pairDeclineCmd) Run(e *cli.Env) error {
	return c.act(e, func(id core.ID) command.Command {
		return volunteers.AnswerPairing{Pairing: id, Reason: c.Reason}
	})
}

// pairTakeBackCmd withdraws a request.
type pairTakeBackCmd struct {
	outingArg
	cli.ReasonFlag
}

// Run takes it back.
func (c *pairTakeBackCmd) Run(e *cli.Env) error {
	return c.act(e, func(id core.ID) command.Command {
		return volunteers.TakeBackPairing{Pairing: id, Reason: c.Reason}
	})
}

// finishing returns the command that ends each pairing.
func finishing(to core.PairingState, on core.Date) func(core.ID) command.Command {
	return func(id core.ID) command.Command {
		return volunteers.FinishPairing{Pairing: id, To: to, On: on}
	}
}

// pairDoneCmd records that it took place.
type pairDoneCmd struct {
	outingArg
	cli.OnFlag
}

// Run marks it.
func (c *pairDoneCmd) Run(e *cli.Env) error { return c.act(e, finishing(core.PairingDone, c.On)) }

// pairNotDoneCmd records that it did not take place.
type pairNotDoneCmd struct {
	outingArg
	cli.OnFlag
}

// Run marks it.
func (c *pairNotDoneCmd) Run(e *cli.Env) error {
	return c.act(e, finishing(core.PairingNotDone, c.On))
}

// pairEndCmd ends an ongoing pairing.
type pairEndCmd struct {
	pairingArg
	cli.OnFlag
}

// Run ends it.
func (c *pairEndCmd) Run(e *cli.Env) error { return c.act(e, finishing(core.PairingEnded, c.On)) }

// pairContactCmd records a contact.
type pairContactCmd struct {
	pairingArg
	How string `enum:"in_person,call,message,missed" default:"in_person" help:"The type of contact: in_person, call, message or missed."`
	cli.OnFlag
}

// Run records it.
func (c *pairContactCmd) Run(e *cli.Env) error {
	how := cli.EnumByName(c.How, core.ContactMissed)
	return c.act(e, func(id core.ID) command.Command {
		return volunteers.LogContact{Pairing: id, On: c.On, How: how}
	})
}

// pairKeepCmd accepts help that has been put in doubt.
type pairKeepCmd struct {
	pairingArg
	Told bool `help:"Only record that you have told the driver that the guest’s address is changing."`
}

// Run records it.
func (c *pairKeepCmd) Run(e *cli.Env) error {
	return c.act(e, func(id core.ID) command.Command {
		return volunteers.KeepVolunteer{Pairing: id, Told: c.Told}
	})
}

// pairStopCmd ends the volunteer's part.
type pairStopCmd struct{ outingArg }

// Run stops it.
func (c *pairStopCmd) Run(e *cli.Env) error {
	return c.act(e, func(id core.ID) command.Command { return volunteers.StopHelping{Pairing: id} })
}

// pairReplaceCmd frees a silent volunteer's place.
type pairReplaceCmd struct{ pairingArg }

// Run frees it.
func (c *pairReplaceCmd) Run(e *cli.Env) error {
	return c.act(e, func(id core.ID) command.Command { return waiting.Replace{Pairing: id} })
}

// pairPhoneCmd records the volunteer's number.
type pairPhoneCmd struct {
	pairingArg
	Number string `arg:"" help:"The phone number. To remove the number, enter an empty value."`
}

// Run records it.
func (c *pairPhoneCmd) Run(e *cli.Env) error {
	return c.act(e, func(id core.ID) command.Command {
		return volunteers.GivePhone{Pairing: id, Phone: c.Number}
	})
}

// pairWantsToMoveCmd passes on a wish for another room.
type pairWantsToMoveCmd struct {
	pairingArg
	FollowedUp bool `help:"Record that someone has followed up the guest’s request to move."`
}

// Run records it.
func (c *pairWantsToMoveCmd) Run(e *cli.Env) error {
	return c.act(e, func(id core.ID) command.Command {
		return volunteers.NoteWishToMove{Pairing: id, Settled: c.FollowedUp}
	})
}

// tell follows a volunteer's acceptance.
func (c *pairAcceptCmd) tell(e *cli.Env, s *sqlite.Store, pairing core.ID) error {
	if !c.Told {
		return nil
	}
	result, err := phonecall.AfterVolunteer(e.Ctx, s, pairing)
	if err != nil {
		return err
	}
	return cli.EndCall(e, s, result)
}
