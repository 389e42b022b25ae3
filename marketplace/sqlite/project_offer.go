package sqlite

import (
	"context"
	"math"
	"strings"

	"settle.example/settle/marketplace/core"
)

var (
	offerWrite = upsert("offer", "offer", "offer", "id", "kind", "volunteer", "org", "languages", "outcodes", "airports", "days", "capacity", "starts", "until",
		"state", "lapses", "taken", "text_entry", "import_key", "keeper", "volunteer_left", "note_entry")
	pairingColumnNames = []string{
		"id", "offer", "asked_entry", "arrival", "guest_org", "lead", "at", "deadline", "state", "reason",
		"finished_on", "asked_at", "answered_at", "ended_by", "called_off", "consent_at", "stopped_at", "noted_at", "details",
	}
	pairingWrite = upsert("pairing", "id", pairingColumnNames...)
)

// projectOffer replaces the rows of an offer and its pairings; nil removes them.
func projectOffer(ctx context.Context, t *tx, a *aggregate, o *core.Offer) error {
	if err := t.replanWhere(ctx, "SELECT arrival FROM pairing WHERE offer = ?", a.id); err != nil {
		return err
	}
	if o == nil {
		return t.execEach(ctx, a.id, dropContacts, dropPairings, "DELETE FROM offer WHERE offer = ?")
	}
	text, err := entryRow(ctx, t, o.Text)
	if err != nil {
		return err
	}
	note, err := entryRow(ctx, t, o.NoteIn())
	if err != nil {
		return err
	}
	f := &o.Facts
	if err := t.exec(ctx, offerWrite, a.id, a.subject, f.Kind, f.Volunteer, f.Org, joinCodes(f.Languages), joinCodes(f.Outcodes), joinCodes(f.Airports), f.Days,
		o.Means, f.From, f.Until, o.State, o.HeardOn()+core.OfferLasts+1, o.Taken(), text, orNull(f.Import),
		o.Keeper, t.sys.HasLeft(f.Volunteer, 0), note); err != nil {
		return err
	}
	return projectPairings(ctx, t, a.id, o)
}

const (
	dropContacts = "DELETE FROM contact WHERE pairing IN (SELECT pairing FROM pairing WHERE offer = ?)"
	dropPairings = "DELETE FROM pairing WHERE offer = ?"
)

// projectPairings replaces all pairings of an offer and their contacts. An offer has only a few.
func projectPairings(ctx context.Context, t *tx, offer int64, o *core.Offer) error {
	if err := t.execEach(ctx, offer, dropContacts, dropPairings); err != nil {
		return err
	}
	for _, p := range o.Pairings {
		values := append(row{p.ID, offer}, pairingValues(t.sys, o, p)...)
		if err := values.resolveRefs(ctx, t); err != nil {
			return err
		}
		if p.State == core.PairingAccepted || p.State == core.PairingAsked {
			t.dutySources[dutyKey{recordTurn, o.Facts.Volunteer}] = volunteerDuties{ctx, t, o.Facts.Volunteer}
		}
		t.replan(p.Facts.Arrival)
		t.watchShares(ctx)
		pairing, err := t.insert(ctx, pairingWrite, values...)
		if err != nil {
			return err
		}
		for i, c := range p.Contacts {
			if err := t.exec(ctx, "INSERT INTO contact (pairing, place, happened, how) VALUES (?, ?, ?, ?)", pairing, i, c.On, c.How); err != nil {
				return err
			}
		}
	}
	return nil
}

// pairingValues returns a pairing's row, from asked_entry on.
func pairingValues(sys *core.System, o *core.Offer, p *core.Pairing) row {
	f, stopped := &p.Facts, p.StoppedAt
	if p.State == core.PairingAccepted && sys.HasLeft(o.Facts.Volunteer, 0) {
		stopped = math.MaxInt64
	}
	return row{
		p.NamesIn(), f.Arrival, f.GuestOrg, f.Lead, f.At, f.Deadline, p.State, p.Reason,
		p.FinishedOn, p.AskedAt, p.AnsweredAt, p.TakenBackBy, p.CalledOff, consentAt(p), stopped, p.NotedAt, p.DetailsIn(),
	}
}

// joinCodes puts each code between commas, so that a list can be searched for one.
func joinCodes(codes []string) string {
	if len(codes) == 0 {
		return ""
	}
	return "," + strings.Join(codes, ",") + ","
}

// consentAt counts an earlier keeper's acceptance as a consent, because both wait for the keeper.
func consentAt(p *core.Pairing) core.Instant {
	if p.ConsentAt.IsZero() && !p.Claim.IsZero() {
		return p.AskedAt
	}
	return p.ConsentAt
}
