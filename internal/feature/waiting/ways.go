package waiting

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace"
)

// Ways returns what the user can do about some awaited help, the best first.
func Ways(j *marketplace.Journey, h marketplace.WantedHelp) []marketplace.Way {
	ask := marketplace.AskVolunteer{Arrival: j.Arrival, Wanted: h.Kind}
	find := marketplace.Way{Label: "Find a volunteer", Do: ask, Open: true}
	switch {
	case !j.Leads:
		return nil
	case h.State == marketplace.HelpSilent:
		return []marketplace.Way{
			{Label: "Yes, they have met", Do: marketplace.LogContact{Pairing: h.Pairing}, Open: true},
			{Label: "Not yet", Do: marketplace.LogContact{Pairing: h.Pairing, How: marketplace.ContactMissed}},
			{Label: "Find someone else", Do: Replace{Pairing: h.Pairing, Next: ask}},
		}
	case h.State == marketplace.HelpRequested:
		find.Label = "View request"
	case !h.OrCoach && slices.Contains(j.Help, h): // the questionnaire has it
		return []marketplace.Way{find, {Label: "No longer needed", Do: Withdraw{Arrival: j.Arrival, Kind: h.Kind, Pairing: h.Pairing}}}
	}
	return []marketplace.Way{find}
}

// Want adds one wish to someone's answers, so that they are listed until a volunteer accepts.
type Want struct {
	Arrival marketplace.ID
	Kind    marketplace.OfferKind
}

// Decide implements [marketplace.Command].
func (c Want) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	change, err := setWish(v, c.Arrival, c.Kind, marketplace.WishYes)
	if err != nil {
		return nil, err
	}
	return change.Decide(v)
}

// Withdraw removes one wish from someone's answers. Those are encrypted, whereas a tick would name the help.
type Withdraw struct {
	Arrival marketplace.ID
	Kind    marketplace.OfferKind
	Pairing marketplace.ID // to end as well, if its volunteer has left
}

// Decide implements [marketplace.Command].
func (c Withdraw) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	change, err := setWish(v, c.Arrival, c.Kind, marketplace.WishNo)
	if err != nil {
		return nil, err
	}
	if !c.Pairing.IsZero() {
		change = marketplace.Batch{Commands: []marketplace.Command{change, marketplace.FinishPairing{Pairing: c.Pairing, To: marketplace.PairingEnded}}}
	}
	return change.Decide(v)
}

// Replace frees a volunteer's place. It also records the wish, so that the person is listed until someone else
// accepts.
type Replace struct {
	Pairing  marketplace.ID
	Next     marketplace.AskVolunteer // for the window to open first
	Unsuited bool                     // so the volunteer is never suggested to this person again
}

// Decide implements [marketplace.Command].
func (c Replace) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	o, err := v.OfferOfPairing(c.Pairing)
	if err != nil {
		return nil, err
	}
	p, found := o.PairingByID(c.Pairing)
	if !found || !c.Unsuited && (o.Facts.Kind.OneOff() || o.Facts.Kind == marketplace.OfferOther) {
		return nil, marketplace.Errorf(marketplace.Refused, "You can only replace a volunteer for ongoing help, such as mentoring. Cancel this help instead.")
	}
	cancel := marketplace.TakeBackPairing{Pairing: c.Pairing, Reason: marketplace.ReasonPlansChanged}
	if c.Unsuited {
		cancel.Reason = marketplace.ReasonNotSuitable
	}
	words, err := o.Words(v.Text)
	if err != nil {
		return nil, err
	}
	if !o.Facts.Kind.IsFollowedUp() || marketplace.IsConfidentialHelp(words[marketplace.FieldTitle]) {
		return cancel.Decide(v)
	}
	wish, err := setWish(v, p.Facts.Arrival, o.Facts.Kind, marketplace.WishYes)
	if err != nil {
		return nil, err
	}
	return marketplace.Batch{Commands: []marketplace.Command{cancel, wish}}.Decide(v)
}

func setWish(v marketplace.View, arrival marketplace.ID, kind marketplace.OfferKind, wish marketplace.Wish) (marketplace.Command, error) {
	if kind == marketplace.OfferBuddy {
		return marketplace.RecordAnswers{Arrival: arrival, Buddy: wish}, nil
	}
	a, err := v.Arrival(arrival)
	if err != nil {
		return nil, err
	}
	known, err := a.MatchFacts(v.Opened)
	if err != nil {
		return nil, err
	}
	if !known.Readable { // their other wishes would be lost
		return nil, marketplace.Errorf(marketplace.Refused, "This computer cannot read this person’s answers. Ask one of their recruitment leads to do this.")
	}
	kinds := slices.DeleteFunc(known.Answers.Help(), func(name string) bool { return name == kind.String() })
	if wish == marketplace.WishYes {
		kinds = append(kinds, kind.String())
	}
	return marketplace.RecordAnswers{Arrival: arrival, Texts: map[marketplace.Field]string{marketplace.FieldHelp: strings.Join(kinds, ",")}}, nil
}
