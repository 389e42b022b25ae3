package marketplace

import "cmp"

// Way is an act that mends something: a button in the window, a line to type for settlectl. Its command may lack what a
// person has yet to choose, such as the room that they ask for.
type Way struct {
	Label string // on a button: "Propose the new dates"
	Do    Command
	Say   string // the sentence that names it in a refusal; the label where it is empty
	Open  bool   // the command lacks something, so a person chooses that first and it is not tried
}

// Instead says what to do instead of what was refused: the first of the ways that would be accepted as things stand. So no
// refusal sends anybody to another.
func (e *Error) Instead(v View, ways ...Way) *Error {
	if e.Offering(v, ways...).Way != nil {
		e.Way.Say = cmp.Or(e.Way.Say, e.Way.Label+".")
		e.Message += " " + e.Way.Say
	}
	return e
}

// Offering is [Error.Instead] for a refusal whose own words say what to do.
func (e *Error) Offering(v View, ways ...Way) *Error {
	if _, within := v.(trying); within {
		return e // only whether it is refused counts
	}
	for _, w := range ways {
		if w.passes(v) {
			e.Way = &w
			break
		}
	}
	return e
}

// passes tells whether the way would be accepted as things stand.
func (w Way) passes(v View) bool {
	if w.Open {
		return true
	}
	_, err := w.Do.Decide(trying{v})
	return err == nil
}

// trying is the view of a command that is decided only to find out whether it may be named.
type trying struct{ View }

// KeeperWays is how this person can move the room's calendar to their own computer, if at all.
func (r *Room) KeeperWays(v View) []Way {
	for _, w := range []Way{
		{Label: "Keep it on this computer", Do: HandKeeper{Room: r.ID, To: v.Actor().Device}},
		{Label: "Take the calendar over", Do: TakeKeeper{Room: r.ID}},
	} {
		if w.passes(v) {
			return []Way{w}
		}
	}
	return nil
}

// NewCheckWay leads to where the date of a new safety check is entered.
func (r *Room) NewCheckWay() Way {
	return Way{Label: "Enter the new check", Do: ChangeRoom{Room: r.ID, Safety: &RoomSafety{}}, Open: true}
}
