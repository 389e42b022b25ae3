package standing

import (
	"settle.example/settle/app/look"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// State is the state of a booking, a room, an offer, a pairing or a [Request]. An arrival shows those of its bed and its
// pairings.
type State interface{ Label() string }

// status is how the window shows a state. Green is settled and good, blue is under way, purple waits for a lead to
// confirm, amber waits for someone else to act, red is a problem, and grey needs nothing.
type status struct {
	word string
	tone look.Tone
}

// The statuses that several types of record share.
var (
	draft       = status{core.StateDraft.Label(), look.Neutral}
	requested   = status{core.StateRequested.Label(), look.Warning}
	toConfirm   = status{core.StateAccepted.Label(), look.Purple}
	confirmed   = status{core.StateConfirmed.Label(), look.Success}
	accepted    = status{"Accepted", look.Success}
	declined    = status{core.StateDeclined.Label(), look.Neutral}
	withdrawn   = status{core.StateWithdrawn.Label(), look.Neutral}
	expired     = status{core.StateExpired.Label(), look.Neutral}
	paused      = status{"Paused", look.Neutral}
	toReconfirm = status{"Needs reconfirming", look.Warning}
)

// statuses holds the one word and colour of each state.
var statuses = map[State]status{
	core.StateDraft:      draft,
	core.StateRequested:  requested,
	core.StateAccepted:   toConfirm,
	core.StateConfirmed:  confirmed,
	core.StateArrived:    {core.StateArrived.Label(), look.Info},
	core.StateCompleted:  {core.StateCompleted.Label(), look.Neutral},
	core.StateWithdrawn:  withdrawn,
	core.StateDeclined:   declined,
	core.StateExpired:    expired,
	core.StateCancelled:  {core.StateCancelled.Label(), look.Neutral},
	core.StateNoShow:     {core.StateNoShow.Label(), look.Danger},
	core.StateEndedEarly: {core.StateEndedEarly.Label(), look.Neutral},
	core.StateMoved:      {core.StateMoved.Label(), look.Neutral},
	core.StateConflict:   {core.StateConflict.Label(), look.Danger},

	core.RoomDraft:     draft,
	core.RoomLive:      {"Live", look.Success},
	core.RoomPaused:    paused,
	core.RoomSuspended: {"Suspended", look.Danger},
	core.RoomRetired:   {"No longer offered", look.Neutral},
	core.RoomLapsed:    toReconfirm,

	core.OfferOpen:   {"Available", look.Success}, // an open incident is not good
	core.OfferPaused: paused,
	core.OfferClosed: {"Closed", look.Neutral},
	core.OfferFull:   {"Full", look.Info},
	core.OfferLapsed: toReconfirm,

	core.PairingAsked:     requested,
	core.PairingAccepted:  accepted,
	core.PairingDeclined:  declined,
	core.PairingWithdrawn: withdrawn,
	core.PairingExpired:   expired,
	core.PairingDone:      {"Done", look.Success},
	core.PairingNotDone:   {"Did not happen", look.Danger},
	core.PairingEnded:     {"Ended", look.Neutral},

	payment.NotSent: {"Not sent", look.Warning},
	payment.Sent:    {"With finance", look.Info},
	payment.Changed: {"Changed", look.Warning},
	payment.NoPayer: {"No payer", look.Warning},
	payment.Paid:    {"Paid", look.Success},

	RequestNeedsRoom:      {"Needs a room", look.Danger},
	RequestNeedsVolunteer: {"Needs a volunteer", look.Danger},
	RequestUnavailable:    {"Not available", look.Danger},
	RequestAcceptedTwice:  {"Accepted twice", look.Warning},
	RequestDelayed:        {"Request delayed", look.Warning},
	RequestToCheck:        {"Check first", look.Warning},
	RequestReady:          toConfirm,
	RequestToPhone:        {"Please phone", look.Warning},
	RequestToAnswer:       {"Please answer", look.Warning},
	RequestToFollowUp:     {"Follow up", look.Warning},
	RequestWaiting:        requested,
	RequestUnsettled:      {"Not confirmed yet", look.Neutral},
	RequestUnsaved:        {"Saving soon", look.Info},
	RequestSaved:          {"Answer saved", look.Neutral},
	RequestDeclined:       declined,
	RequestContacted:      {"Contacted", look.Neutral},
	RequestAccepted:       accepted,
	RequestConfirmed:      confirmed,
	RequestStopped:        {"Search stopped", look.Neutral},
	RequestNews:           {"For information", look.Neutral},
	RequestOver:           {"Nothing to do", look.Neutral},
}

// Tone returns the colour of a state.
func Tone(s State) look.Tone { return statuses[s].tone }

// Word returns the window's word for a state. A booking's is its Label, which settlectl prints too.
func Word(s State) string {
	if row, ok := statuses[s]; ok {
		return row.word
	}
	return s.Label()
}

// Tag returns the colour and word of a state.
func Tag(s State) (look.Tone, string) { return Tone(s), Word(s) }

// NeedTag returns the colour and word of one of an arrival's needs. The colour does not depend on how soon they land.
func NeedTag(want arrivals.Want, need arrivals.Provided) (look.Tone, string) {
	for _, s := range statuses {
		if s.word == need.Label { // the word of a booking or match keeps its colour
			return s.tone, s.word
		}
	}
	switch {
	case need.State == arrivals.ProvisionMissing && (want == arrivals.WantBed || want == arrivals.WantPickup),
		need.Label == arrivals.DidTheyArrive:
		return look.Danger, need.Label
	case need.State == arrivals.ProvisionDone:
		return look.Success, need.Label
	case need.State == arrivals.ProvisionNotNeeded:
		return look.Neutral, need.Label
	}
	return look.Warning, need.Label
}
