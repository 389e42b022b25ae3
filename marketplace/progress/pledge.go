package progress

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress/recorded"
)

// Plan returns an organisation's pledges, the most pressing first.
func (p *Progress) Plan(org string) []recorded.Pledge {
	return slices.DeleteFunc(slices.Clone(p.Pledges), func(x recorded.Pledge) bool { return x.Org != org })
}

// Suggestions returns the red and amber answers that have no open pledge, red first.
func (p *Progress) Suggestions(org string) (all []Standing) {
	for _, list := range Lists {
		all = append(all, slices.DeleteFunc(p.Assessment(org, list), func(s Standing) bool { return s.Suggestion == "" })...)
	}
	slices.SortStableFunc(all, func(a, b Standing) int { return cmp.Compare(a.Now.Rating, b.Now.Rating) })
	return all
}

// Status returns a pledge's state as people read it.
func (p *Progress) Status(x recorded.Pledge) string {
	switch {
	case x.Overdue(p.Today):
		return "Overdue"
	case x.State == core.PledgeDone:
		return "Done"
	case x.State == core.PledgeDropped:
		return "Dropped"
	}
	return "Open"
}

// OwnerOf names a pledge's owner.
func OwnerOf(x recorded.Pledge) string {
	if x.OwnerLeft {
		return cmp.Or(x.OwnerName, "A colleague") + " (has left)"
	}
	return cmp.Or(x.OwnerName, "A colleague")
}

// MakePledge adds a pledge to an action plan. Anyone in the organisation can make their own.
type MakePledge struct {
	Org   string
	Text  string
	Item  string  // of the self-assessment; may be empty
	Owner core.ID // zero is the person who makes it
	Due   core.Date
}

// Decide implements [command.Command].
func (c MakePledge) Decide(v command.View) ([]core.Draft, error) {
	fact := &core.PledgeMade{Org: c.Org, Owner: cmp.Or(c.Owner, v.Actor().Person), Due: c.Due}
	text, err := pledgeText(c.Text)
	if err := cmp.Or(requireOrg(v.System(), c.Org), err, checkOwner(v, c.Org, fact.Owner), checkDue(v, c.Due)); err != nil {
		return nil, err
	}
	if fact.Owner != v.Actor().Person {
		if err := requireLead(v, c.Org, "make a pledge for someone else"); err != nil {
			return nil, err
		}
	}
	if c.Item != "" {
		_, it, err := FindItem(c.Item)
		if err != nil {
			return nil, err
		}
		fact.Item = it.Key
	}
	return []core.Draft{draftOf(fact, text)}, nil
}

// ChangePledge changes a pledge. Whatever is zero stays as it is.
type ChangePledge struct {
	Pledge core.ID
	State  core.PledgeState
	Text   string
	Owner  core.ID
	Due    core.Date
}

// Decide implements [command.Command].
func (c ChangePledge) Decide(v command.View) ([]core.Draft, error) {
	was, err := changeablePledge(v, c.Pledge)
	if err != nil {
		return nil, err
	}
	fact := &core.PledgeMoved{
		Org: was.Org, Pledge: was.ID, State: ifChanged(c.State, was.State), Owner: ifChanged(c.Owner, was.Owner), Due: ifChanged(c.Due, was.Due),
	}
	text := ifChanged(c.Text, was.Text)
	if text != "" {
		text, err = pledgeText(text)
	}
	if !fact.Owner.IsZero() {
		err = cmp.Or(err, requireLead(v, was.Org, "change the owner of a pledge"), checkOwner(v, was.Org, fact.Owner))
	}
	if !fact.Due.IsZero() {
		err = cmp.Or(err, checkDue(v, fact.Due))
	}
	if err != nil || text == "" && *fact == (core.PledgeMoved{Org: was.Org, Pledge: was.ID}) {
		return nil, err
	}
	return []core.Draft{draftOf(fact, text)}, nil
}

// Undo implements [command.Undoable]: a closed pledge can be reopened.
func (c ChangePledge) Undo(command.Receipt) (command.Command, bool) {
	closed := c.State == core.PledgeDone || c.State == core.PledgeDropped
	return ChangePledge{Pledge: c.Pledge, State: core.PledgeOpen}, closed
}

func changeablePledge(v command.View, id core.ID) (*recorded.Pledge, error) {
	today := core.DateOf(v.Now())
	all, err := recorded.Pledges(v.System(), v.Statements, today)
	i := slices.IndexFunc(all, func(p recorded.Pledge) bool { return p.ID == id })
	switch {
	case err != nil:
		return nil, err
	case i < 0:
		return nil, core.Errorf(core.NotFound, "Settle cannot find this pledge on this computer. "+
			"Check that it is listed in the action plan.")
	case !all[i].MayChange(v.System(), v.Actor(), today):
		return nil, core.Errorf(core.NotAllowed, "Only the pledge’s owner, a lead at the organisation or a "+
			"coordinator can change this pledge.")
	}
	return &all[i], nil
}

func ifChanged[T comparable](next, was T) (changed T) {
	if next != was {
		changed = next
	}
	return changed
}

var pledgeOpening = regexp.MustCompile(`(?i)^(i|we)( will|['’]ll)\b.*\pL`)

func pledgeText(text string) (string, error) {
	text, err := oneLine("text", "pledge", text)
	if err != nil {
		return "", err
	}
	if !pledgeOpening.MatchString(text) {
		return "", invalid("text", "Start the pledge with “I will” or “We will”, then describe what you will do.")
	}
	return strings.ToUpper(text[:1]) + text[1:], nil
}

func checkOwner(v command.View, org string, owner core.ID) error {
	if !v.System().MayOwnPledge(owner, org, core.DateOf(v.Now())) {
		return invalid("owner", "The owner must work for this organisation or be a coordinator.")
	}
	return nil
}

func checkDue(v command.View, due core.Date) error {
	if !due.Valid() || due < core.DateOf(v.Now()) {
		return invalid("due", "Enter a due date that is today or later.")
	}
	return nil
}
