package match

import (
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// Settle cannot tell which volunteers meet a wish such as "a woman, please". So for someone with a wish it asks only
// the volunteers whom a lead chose after the wish was recorded.

// WishWords introduces a wish about a volunteer. It is empty if there is none, and has no full stop.
func WishWords(wish string) string {
	if wish == "" {
		return ""
	}
	return "They have a wish about their volunteer: “" + strings.Join(strings.Fields(wish), " ") + "”"
}

// whyLeadChooses is empty for someone without a wish.
func (s *seeker) whyLeadChooses() string {
	if s.wish == "" {
		return ""
	}
	return WishWords(s.wish) + ". Settle cannot check this, so choose the volunteer yourself"
}

// wishCameAfter reports whether a call's list was drawn up before the person's present wish was recorded.
func (r *roster) wishCameAfter(s *seeker, call *core.Call) bool {
	if s.wish == "" {
		return false
	}
	parts, err := r.Parts(s.ID)
	r.succeeded(err)
	var then *core.Entry // the record as it was
	for _, e := range parts {
		switch e.Fact.(type) {
		case *core.ArrivalRecorded, *core.ArrivalChanged, *core.ColleagueRecorded:
			before := e.Clock.Instant() <= call.Began
			if e.Ref.Device == call.Ref.Device {
				before = e.Ref.Seq < call.Ref.Seq
			}
			if e.Subject == s.ID && before && (then == nil || e.Clock > then.Clock) {
				then = e
			}
		}
	}
	if then == nil {
		return true
	}
	fields, err := r.Opened(then.Ref)
	was := guests.PersonalOf(fields)
	return !r.succeeded(err) || was.VolunteerWish() != s.wish
}
