package welcome

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/app/ui"
	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/internal/feature/outing"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/safety"
)

// pageData is what a volunteer's page or a lead's page of one pairing shows.
type pageData struct {
	view     string
	pairings []marketplace.PairingRow // the open ones
	focus    *marketplace.PairingRow  // the one that the route names

	warnings  map[marketplace.ID]caution.Warnings // by volunteer
	incidents []safety.Incident
	approval  safety.Approval // the user's own

	volunteer marketplace.ID
	name      string
	offers    []marketplace.OfferRow
	workload  *match.Workload     // nil unless Data is also a match.Source
	rooms     []*marketplace.Room // that the volunteer hosts
	forOthers int                 // requests that this lead needs to answer for volunteers without Settle
}

func readPage(ctx context.Context, data Data, me marketplace.Me, r ui.Route) (got pageData, err error) {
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
		err = got.readVolunteer(ctx, data, marketplace.OfferFilter{Volunteer: got.volunteer})
		return got, err
	}
	got.pairings, err = data.Pairings(ctx, marketplace.PairingFilter{Mine: true, Open: true})
	if err != nil {
		return got, err
	}
	got.forOthers = countRows(got.pairings, needsLeadsAnswer)
	got.pairings = slices.DeleteFunc(got.pairings, func(p marketplace.PairingRow) bool { return !isOwn(me, p) })
	err = cmp.Or(got.readLeads(ctx, data), got.readVolunteer(ctx, data, marketplace.OfferFilter{Mine: true}))
	return got, err
}

// readLeads names the lead of the user's one-off help as Home does, with their number.
func (d *pageData) readLeads(ctx context.Context, data Data) error {
	for i, p := range d.pairings {
		if !p.Kind.OneOff() {
			continue
		}
		plan, err := data.Plan(ctx, p.Pairing)
		if err != nil && marketplace.CodeOf(err) != marketplace.NotFound { // it may have just ended
			return err
		}
		if plan.LeadName != "" {
			d.pairings[i].Lead = plan.LeadLine().Value
		}
	}
	return nil
}

// isOwn reports whether the user is the volunteer. Other implementations of Data may give only the side.
func isOwn(me marketplace.Me, p marketplace.PairingRow) bool {
	return p.Side == marketplace.SideHost && cmp.Or(p.VolunteerID, me.Person) == me.Person
}

// readFocus finds the route's pairing, and the view in which the user can deal with it.
func (d *pageData) readFocus(ctx context.Context, data Data, me marketplace.Me, r ui.Route) error {
	d.view = viewMine
	rows, err := data.Pairings(ctx, marketplace.PairingFilter{IDPrefix: r.ID.String()})
	i := slices.IndexFunc(rows, func(p marketplace.PairingRow) bool { return p.Pairing == r.ID && p.Side != marketplace.SideNone })
	if i < 0 {
		return err
	}
	d.focus = &rows[i]
	switch p := rows[i]; {
	case isOwn(me, p):
		d.volunteer = me.Person
	case p.MayAnswer && (r.Get("view") == viewMine || p.Side == marketplace.SideHost), needsLeadsAnswer(p) && r.Get("view") == "":
		d.volunteer = p.VolunteerID
	default:
		d.view = viewAsked
		if outing.Is(p.Kind) {
			rows, err = data.Pairings(ctx, marketplace.PairingFilter{Offer: p.Offer})
			d.pairings = slices.DeleteFunc(rows, func(other marketplace.PairingRow) bool { return other.Side != p.Side })
		}
	}
	return err
}

func (d *pageData) readVolunteer(ctx context.Context, data Data, whose marketplace.OfferFilter) (err error) {
	if d.offers, err = data.Offers(ctx, whose); err != nil {
		return err
	}
	for _, o := range d.offers {
		if whose.Mine { // the user's pairings have been read
			break
		}
		rows, err := data.Pairings(ctx, marketplace.PairingFilter{Offer: o.Offer, Open: true})
		if err != nil {
			return err
		}
		d.name = o.Volunteer
		d.pairings = append(d.pairings, slices.DeleteFunc(rows, func(p marketplace.PairingRow) bool { return !p.MayAnswer })...)
	}
	workload, err := match.Read(ctx, data, match.WorkloadOf, d.volunteer)
	if err != nil {
		return err
	}
	d.workload, d.name = &workload, workload.Name
	d.rooms, err = match.Read(ctx, data, match.RoomsOf, d.volunteer)
	return err
}
