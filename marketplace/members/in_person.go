package members

import (
	"cmp"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// AnswersInPerson reports whether only the member may accept or decline their requests. While they have no computer
// their leads may too, or nobody could.
func AnswersInPerson(v command.View, person core.ID) (bool, error) {
	if !v.System().Reachable(person) {
		return false, nil
	}
	d, err := ContactChoicesOf(v, person)
	return d.KeepsAnswers(), err
}

// BarredFromAnswering reports whether the person's choice stops the actor from answering for them.
func BarredFromAnswering(v command.View, person core.ID) (bool, error) {
	if person == v.Actor().Person {
		return false, nil
	}
	return AnswersInPerson(v, person)
}

// RefuseAnswerFor refuses an answer on behalf of someone who answers in person.
func RefuseAnswerFor(v command.View, person core.ID) error {
	if barred, err := BarredFromAnswering(v, person); err != nil || !barred {
		return err
	}
	text, err := v.Text(v.System().Persons[person].Name)
	if err != nil {
		return err
	}
	return core.Errorf(core.NotAllowed, "%s has chosen to answer requests themselves, so you cannot answer for them. "+
		"Ask them to answer in Settle.", cmp.Or(text[core.FieldName], "This person"))
}
