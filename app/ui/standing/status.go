package standing

import (
	"settle.example/settle/app/look"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/marketplace"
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
	draft       = status{marketplace.StateDraft.Label(), look.Neutral}
	requested   = status{marketplace.StateRequested.Label(), look.Warning}
	toConfirm   = status{marketplace.StateAccepted.Label(), look.Purple}
	confirmed   = status{marketplace.StateConfirmed.Label(), look.Success}
	accepted    = status{"Accepted", look.Success}
	declined    = status{marketplace.StateDeclined.Label(), look.Neutral}
	withdrawn   = status{marketplace.StateWithdrawn.Label(), look.Neutral}
	expired     = status{marketplace.StateExpired.Label(), look.Neutral}
	paused      = status{"Paused", look.Neutral}
	toReconfirm = status{"Needs reconfirming", look.Warning}
)

// statuses holds the one word and colour of each state.
var statuses = map[State]status{
	marketplace.StateDraft:      draft,
	marketplace.StateRequested:  requested,
	marketplace.StateAccepted:   toConfirm,
	marketplace.StateConfirmed:  confirmed,
	marketplace.StateArrived:    {marketplace.StateArrived.Label(), look.Info},
	marketplace.StateCompleted:  {marketplace.StateCompleted.Label(), look.Neutral},
	marketplace.StateWithdrawn:  withdrawn,
	marketplace.StateDeclined:   declined,
	marketplace.StateExpired:    expired,
	marketplace.StateCancelled:  {marketplace.StateCancelled.Label(), look.Neutral},
	marketplace.StateNoShow:     {marketplace.StateNoShow.Label(), look.Danger},
	marketplace.StateEndedEarly: {marketplace.StateEndedEarly.Label(), look.Neutral},
	marketplace.StateMoved:      {marketplace.StateMoved.Label(), look.Neutral},
	marketplace.StateConflict:   {marketplace.StateConflict.Label(), look.Danger},

	marketplace.RoomDraft:     draft,
	marketplace.RoomLive:      {"Live", look.Success},
	marketplace.RoomPaused:    paused,
	marketplace.RoomSuspended: {"Suspended", look.Danger},
	marketplace.RoomRetired:   {"No longer offered", look.Neutral},
	marketplace.RoomLapsed:    toReconfirm,

	marketplace.OfferOpen:   {"Available", look.Success}, // an open incident is not good
	marketplace.OfferPaused: paused,
	marketplace.OfferClosed: {"Closed", look.Neutral},
	marketplace.OfferFull:   {"Full", look.Info},
	marketplace.OfferLapsed: toReconfirm,

	marketplace.PairingAsked:     requested,
	marketplace.PairingAccepted:  accepted,
	marketplace.PairingDeclined:  declined,
	marketplace.PairingWithdrawn: withdrawn,
	marketplace.PairingExpired:   expired,
	marketplace.PairingDone:      {"Done", look.Success},
	marketplace.PairingNotDone:   {"Did not happen", look.Danger},
	marketplace.PairingEnded:     {"Ended", look.Neutral},

	rentpaid.NotSent: {"Not sent", look.Warning},
	rentpaid.Sent:    {"With finance", look.Info},
	rentpaid.Changed: {"Changed", look.Warning},
	rentpaid.NoPayer: {"No payer", look.Warning},
	rentpaid.Paid:    {"Paid", look.Success},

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
func NeedTag(want marketplace.Want, need marketplace.Provided) (look.Tone, string) {
	for _, s := range statuses {
		if s.word == need.Label { // the word of a booking or match keeps its colour
			return s.tone, s.word
		}
	}
	switch {
	case need.State == marketplace.ProvisionMissing && (want == marketplace.WantBed || want == marketplace.WantPickup),
		need.Label == marketplace.DidTheyArrive:
		return look.Danger, need.Label
	case need.State == marketplace.ProvisionDone:
		return look.Success, need.Label
	case need.State == marketplace.ProvisionNotNeeded:
		return look.Neutral, need.Label
	}
	return look.Warning, need.Label
}
