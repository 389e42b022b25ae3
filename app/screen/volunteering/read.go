package volunteering

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// pageData is what a volunteer's page or a lead's page of one pairing shows.
type pageData struct {
	view     string
	pairings []volunteers.PairingRow // the open ones
	focus    *volunteers.PairingRow  // the one that the route names

	warnings  map[core.ID]caution.Warnings // by volunteer
	incidents []safety.Incident
	approval  safety.Approval // the user's own

	volunteer core.ID
	name      string
	offers    []volunteers.OfferRow
	workload  *match.Workload // nil unless Data is also a match.Source
	rooms     []*core.Room    // that the volunteer hosts
	forOthers int             // requests that this lead needs to answer for volunteers without Settle
}

func readPage(ctx context.Context, data Data, me command.Me, r ui.Route) (got pageData, err error) {
	got = pageData{view: viewOf(me, r), volunteer: me.Person}
	if isLead(me) {
		got.volunteer = cmp.Or(r.GetID("volunteer"), me.Person)
	}
	if !r.ID.IsZero() {
		if err := got.readFocus(ctx, data, me, r); err != nil || got.view == viewAsked {
			return got, err
		}
	}
	if got.view == viewMine && got.volunteer != me.Person {
		err = got.readVolunteer(ctx, data, volunteers.OfferFilter{Volunteer: got.volunteer})
		return got, err
	}
	got.pairings, err = data.Pairings(ctx, volunteers.PairingFilter{Mine: true, Open: true})
	if err != nil {
		return got, err
	}
	got.forOthers = countRows(got.pairings, needsLeadsAnswer)
	got.pairings = slices.DeleteFunc(got.pairings, func(p volunteers.PairingRow) bool { return !isOwn(me, p) })
	err = got.readLeads(ctx, data)
	if err == nil {
		err = got.readVolunteer(ctx, data, volunteers.OfferFilter{Mine: true})
	}
	return got, err
}

// readLeads names the lead of the user's help as Home does, with their number.
func (d *pageData) readLeads(ctx context.Context, data Data) error {
	for i, p := range d.pairings {
		if p.State != core.PairingAsked && p.State != core.PairingAccepted {
			continue
		}
		plan, err := data.Plan(ctx, p.Pairing)
		if err != nil && core.CodeOf(err) != core.NotFound { // it may have just ended
			return err
		}
		if plan.LeadName != "" {
			d.pairings[i].Lead = plan.LeadLine().Value
		}
	}
	return nil
}

// isOwn reports whether the user is the volunteer. Other implementations of Data may give only the side.
func isOwn(me command.Me, p volunteers.PairingRow) bool {
	return p.Side == core.SideHost && cmp.Or(p.VolunteerID, me.Person) == me.Person
}

// readFocus finds the route's pairing, and the view in which the user can deal with it.
func (d *pageData) readFocus(ctx context.Context, data Data, me command.Me, r ui.Route) error {
	d.view = viewMine
	rows, err := data.Pairings(ctx, volunteers.PairingFilter{IDPrefix: r.ID.String()})
	i := slices.IndexFunc(rows, func(p volunteers.PairingRow) bool { return p.Pairing == r.ID && p.Side != core.SideNone })
	if i < 0 {
		return err
	}
	d.focus = &rows[i]
	switch p := rows[i]; {
	case isOwn(me, p):
		d.volunteer = me.Person
	case p.MayAnswer && (r.Get("view") == viewMine || p.Side == core.SideHost), needsLeadsAnswer(p) && r.Get("view") == "":
		d.volunteer = p.VolunteerID
	default:
		d.view = viewAsked
		if waiting.IsOuting(p.Kind) {
			rows, err = data.Pairings(ctx, volunteers.PairingFilter{Offer: p.Offer})
			d.pairings = slices.DeleteFunc(rows, func(other volunteers.PairingRow) bool { return other.Side != p.Side })
		}
	}
	return err
}

func (d *pageData) readVolunteer(ctx context.Context, data Data, whose volunteers.OfferFilter) (err error) {
	if d.offers, err = data.Offers(ctx, whose); err != nil {
		return err
	}
	for _, o := range d.offers {
		if whose.Mine { // the user's pairings have been read
			break
		}
		rows, err := data.Pairings(ctx, volunteers.PairingFilter{Offer: o.Offer, Open: true})
		if err != nil {
			return err
		}
		d.name = o.Volunteer
		d.pairings = append(d.pairings, slices.DeleteFunc(rows, func(p volunteers.PairingRow) bool { return !p.MayAnswer })...)
	}
	workload, err := match.Read(ctx, data, match.WorkloadOf, d.volunteer)
	if err != nil {
		return err
	}
	d.workload, d.name = &workload, workload.Name
	d.rooms, err = match.Read(ctx, data, match.RoomsOf, d.volunteer)
	return err
}
