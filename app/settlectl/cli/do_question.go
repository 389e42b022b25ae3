package cli

import (
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/core"
)

// DifferentPersonFlag answers [caution.DifferentPerson].
type DifferentPersonFlag struct {
	DifferentPerson bool `help:"If Settle asks, confirm that you have checked that this is a different person from someone with the same details."`
}

// PassAnswer must be called before the command is run.
func (f DifferentPersonFlag) PassAnswer(e *Env) {
	if f.DifferentPerson {
		e.answered = caution.DifferentPerson
	}
}

// AnotherRoomFlag answers [caution.AnotherRoom].
type AnotherRoomFlag struct {
	AnotherRoom bool `help:"Confirm that this is another room, if the host already has a listing with the same title."`
}

// PassAnswer must be called before the command is run.
func (f AnotherRoomFlag) PassAnswer(e *Env) {
	if f.AnotherRoom {
		e.answered = caution.AnotherRoom
	}
}

// askQuestions refuses unless each question among the cautions has an answer. It returns the other cautions.
func (e *Env) askQuestions(cautions caution.List) (caution.List, error) {
	question, reasons, rest := cautions.FirstQuestion()
	if question == 0 {
		return rest, nil
	}
	if question != e.answered {
		words := question.Wording()
		e.Warn(reasons.Sentences(caution.Read)...)
		refusal := "This has not been saved. " + words.IfNo + " " + words.IfYes + ", add " + words.Option + "."
		if err := e.AskOrRefuse(words.Question, refusal); err != nil {
			return nil, err
		}
	}
	return e.askQuestions(rest)
}

// AskOrRefuse is [Env.Confirm] if a person can answer. A script gets the refusal, which must name the option that answers.
func (e *Env) AskOrRefuse(question, refusal string) error {
	if e.IsAttended() {
		return e.Confirm(question, refusal)
	}
	return core.Errorf(core.Refused, "%s", refusal)
}
