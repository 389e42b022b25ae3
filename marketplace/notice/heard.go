package notice

import (
	"encoding/base64"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// Terms are what a host or volunteer relies on. Each record of telling them keeps a copy, so the keys never change.
// They hold only what every full computer has already. A part that was not known is zero.
type Terms struct {
	Nights core.Range `cbor:"1,keyasint,omitzero"`
	Total  core.Pence `cbor:"2,keyasint,omitzero"`
	Shares Shares     `cbor:"3,keyasint,omitzero"`
	Guests []Landing  `cbor:"4,keyasint,omitempty"`
	Starts core.Date  `cbor:"5,keyasint,omitzero"` // of ongoing help

	// Expected is the shares that they were given, if a guest who is late for an earlier room makes those differ. Versions
	// before 0.12.0 pass over it.
	Expected Shares `cbor:"6,keyasint,omitzero"`
}

// Shares is who pays the total.
type Shares struct {
	Trust    core.Pence `cbor:"1,keyasint,omitzero"`
	Guest    core.Pence `cbor:"2,keyasint,omitzero"`
	ViaTrust bool       `cbor:"3,keyasint,omitzero"` // the guest's share reaches the host from finance
}

// Landing is one guest. At is zero if their landing does not affect the host or volunteer.
type Landing struct {
	Guest   core.ID      `cbor:"1,keyasint"`
	At      core.Instant `cbor:"2,keyasint,omitzero"`
	Airport string       `cbor:"3,keyasint,omitempty"`
}

// Heard is the terms that someone was last given, or agreed to.
type Heard struct {
	Terms
	At    core.Instant
	Exact bool // it was recorded. Otherwise it is worked out from the times of entries, which the teller may not have had

	FirstNight bookings.FirstNight // zero if it is not known
	OnlyNights bool                // they have since agreed to these nights, without hearing new shares
}

// Priced returns the terms with a stay's nights and money, as they are recorded.
func (t Terms) Priced(s payment.Stay) Terms {
	recorded := s.AsRecorded()
	t.Nights = recorded.Nights()
	t.Total = recorded.Rent()
	t.Shares = sharesOf(recorded)
	t.Expected = Shares{}
	if expected := sharesOf(s); expected != t.Shares && s.Nights() == t.Nights {
		t.Expected = expected
	}
	return t
}

func sharesOf(s payment.Stay) Shares {
	trust, guest := s.Parts()
	return Shares{trust.Rent, guest.Rent, s.Terms.ViaTrust && guest.Rent > 0}
}

// Terms returns the present terms. They have no money unless the [Desk] has added who pays.
func (a *Agreement) Terms() Terms {
	t := Terms{Guests: a.Sharers, Starts: a.Arrives}
	if t.Guests == nil {
		t.Guests = []Landing{{Guest: a.Arrival}}
		if !a.Lands.IsZero() {
			t.Guests[0].At, t.Guests[0].Airport = a.Lands, a.Airport
		}
	}
	if a.Stay != nil {
		return t.Priced(*a.Stay)
	}
	return t
}

// termsText returns the terms for [core.NoticeGiven]. A plan that is off has none.
func (a *Agreement) termsText() string {
	if a.Stage == Cancelled || a.Stage == Withdrawn {
		return ""
	}
	encoded, err := cbor.Marshal(a.Terms())
	if err != nil { // the reader then works them out
		return ""
	}
	return base64.RawStdEncoding.EncodeToString(encoded)
}

// Recorded returns the terms that were given with a notice. Versions before 0.10.0 recorded none.
func (g Given) Recorded() (t Terms, found bool) {
	encoded, err := base64.RawStdEncoding.DecodeString(g.Terms)
	if err != nil || cbor.Unmarshal(encoded, &t) != nil {
		return Terms{}, false
	}
	return t, true
}

// LastTold returns the latest call or email that gave the terms and did not bounce. It is zero if there is none.
func (a *Agreement) LastTold() (last Given) {
	for _, g := range a.Given {
		hasTerms := g.Key.Kind != command.TaskRightToRent && g.Key.Kind != bookings.HostRefusalKey(a.ID, a.ID).Kind
		if hasTerms && g.Outcome != core.NoticeRefused && g.Clock > last.Clock && !a.hasBounced(g) {
			last = g
		}
	}
	return last
}

// hasBounced also counts the other notices in the same email.
func (a *Agreement) hasBounced(sent Given) bool {
	isInIt := func(key core.NoticeKey) bool {
		return slices.ContainsFunc(a.Given, func(g Given) bool { return g.Key == key && g.At == sent.At && g.Outcome == sent.Outcome })
	}
	return sent.Outcome == core.NoticeMailed &&
		slices.ContainsFunc(a.Given, func(g Given) bool { return g.IsBounce() && g.Clock > sent.Clock && isInIt(g.Key) })
}
