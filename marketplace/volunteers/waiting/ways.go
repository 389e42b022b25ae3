package waiting

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// Ways returns what the user can do about some awaited help, the best first.
func Ways(j *arrivals.Journey, h arrivals.WantedHelp) []command.Way {
	ask := volunteers.AskVolunteer{Arrival: j.Arrival, Wanted: h.Kind}
	find := command.Way{Label: "Find a volunteer", Do: ask, Open: true}
	switch {
	case !j.Leads:
		return nil
	case h.State == arrivals.HelpSilent:
		return []command.Way{
			{Label: "Yes, they have met", Do: volunteers.LogContact{Pairing: h.Pairing}, Open: true},
			{Label: "Not yet", Do: volunteers.LogContact{Pairing: h.Pairing, How: core.ContactMissed}},
			{Label: "Find someone else", Do: Replace{Pairing: h.Pairing, Next: ask}},
		}
	case h.State == arrivals.HelpRequested:
		find.Label = "View request"
	case !h.OrCoach && slices.Contains(j.Help, h): // the questionnaire has it
		return []command.Way{find, {Label: "No longer needed", Do: Withdraw{Arrival: j.Arrival, Kind: h.Kind, Pairing: h.Pairing}}}
	}
	return []command.Way{find}
}

// Want adds one wish to someone's answers, so that they are listed until a volunteer accepts.
type Want struct {
	Arrival core.ID
	Kind    core.OfferKind
}

// Decide implements [command.Command].
func (c Want) Decide(v command.View) ([]core.Draft, error) {
	change, err := setWish(v, c.Arrival, c.Kind, core.WishYes)
	if err != nil {
		return nil, err
	}
	return change.Decide(v)
}

// Withdraw removes one wish from someone's answers. Those are encrypted, whereas a tick would name the help.
type Withdraw struct {
	Arrival core.ID
	Kind    core.OfferKind
	Pairing core.ID // to end as well, if its volunteer has left
}

// Decide implements [command.Command].
func (c Withdraw) Decide(v command.View) ([]core.Draft, error) {
	change, err := setWish(v, c.Arrival, c.Kind, core.WishNo)
	if err != nil {
		return nil, err
	}
	if !c.Pairing.IsZero() {
		change = command.Batch{Commands: []command.Command{change, volunteers.FinishPairing{Pairing: c.Pairing, To: core.PairingEnded}}}
	}
	return change.Decide(v)
}

// Replace frees a volunteer's place. It also records the wish, so that the person is listed until someone else
// accepts.
type Replace struct {
	Pairing  core.ID
	Next     volunteers.AskVolunteer // for the window to open first
	Unsuited bool                    // so the volunteer is never suggested to this person again
}

// Decide implements [command.Command].
func (c Replace) Decide(v command.View) ([]core.Draft, error) {
	o, err := v.OfferOfPairing(c.Pairing)
	if err != nil {
		return nil, err
	}
	p, found := o.PairingByID(c.Pairing)
	if !found || !c.Unsuited && (o.Facts.Kind.OneOff() || o.Facts.Kind == core.OfferOther) {
		return nil, core.Errorf(core.Refused, "You can only replace a volunteer for ongoing help, such as mentoring. Cancel this help instead.")
	}
	cancel := volunteers.TakeBackPairing{Pairing: c.Pairing, Reason: core.ReasonPlansChanged}
	if c.Unsuited {
		cancel.Reason = core.ReasonNotSuitable
	}
	words, err := volunteers.OfferWords(o, v.Text)
	if err != nil {
		return nil, err
	}
	if !o.Facts.Kind.IsFollowedUp() || volunteers.IsConfidentialHelp(words[core.FieldTitle]) {
		return cancel.Decide(v)
	}
	wish, err := setWish(v, p.Facts.Arrival, o.Facts.Kind, core.WishYes)
	if err != nil {
		return nil, err
	}
	return command.Batch{Commands: []command.Command{cancel, wish}}.Decide(v)
}

func setWish(v command.View, arrival core.ID, kind core.OfferKind, wish core.Wish) (command.Command, error) {
	if kind == core.OfferBuddy {
		return arrivals.RecordAnswers{Arrival: arrival, Buddy: wish}, nil
	}
	a, err := v.Arrival(arrival)
	if err != nil {
		return nil, err
	}
	known, err := volunteers.MatchFactsOf(a, v.Opened)
	if err != nil {
		return nil, err
	}
	if !known.Readable { // their other wishes would be lost
		return nil, core.Errorf(core.Refused, "This computer cannot read this person’s answers. Ask one of their recruitment leads to do this.")
	}
	kinds := slices.DeleteFunc(known.Answers.Help(), func(name string) bool { return name == kind.String() })
	if wish == core.WishYes {
		kinds = append(kinds, kind.String())
	}
	return arrivals.RecordAnswers{Arrival: arrival, Texts: map[core.Field]string{core.FieldHelp: strings.Join(kinds, ",")}}, nil
}
