package rooms

import (
	"errors"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// AddressQuestion is the cause of a refusal to save an address that may be a correction or a move. [SayIfMoved] answers it.
type AddressQuestion struct {
	Was, Is string // Was is empty if this computer cannot read it
}

// Error says why Settle has to ask.
func (q *AddressQuestion) Error() string {
	if q.Was == "" {
		return "This computer cannot read the saved address, so Settle cannot tell whether “" + q.Is + "” is the same home."
	}
	return "Settle cannot tell whether “" + q.Is + "” is the same home as “" + q.Was + "”."
}

// AddressQuestionIn returns the question behind a refusal, or nil.
func AddressQuestionIn(err error) *AddressQuestion {
	q, _ := errors.AsType[*AddressQuestion](err)
	return q
}

// SayIfMoved runs a command that changes an address, with the user's word on whether it is another home.
type SayIfMoved struct {
	Command  command.Command
	Moved    bool
	IfUnsure bool // the answer only counts where Settle would ask
}

// Decide implements [command.Command].
func (c SayIfMoved) Decide(v command.View) ([]core.Draft, error) {
	return c.Command.Decide(AnsweredView{v, c.Moved, c.IfUnsure})
}

// AnsweredView takes the answer to whichever command needs it, however deep in a batch that is.
type AnsweredView struct {
	command.View
	Moved, ifUnsure bool
}

func (v AnsweredView) Unwrap() command.View { return v.View }

// isMove decides whether some rooms' new address is that of another home. was is empty if this computer cannot read it.
func isMove(v command.View, was, is string, rooms ...*core.Room) (bool, error) {
	if command.AddressKey(was) == command.AddressKey(is) {
		return false, nil
	}
	verdict := CompareAddresses(was, is)
	leavesDistrict := slices.ContainsFunc(rooms, func(r *core.Room) bool { return leavesDistrict(r, is) })
	switch {
	case was == "" && leavesDistrict:
		verdict = AnotherAddress
	case was == "", leavesDistrict && OutcodeIn(was) == "": // the listing has a postcode, although the address had none
		verdict = max(verdict, UnsureAddress)
	}
	answer, answered := command.ViewAs[AnsweredView](v)
	answered = answered && (!answer.ifUnsure || verdict == UnsureAddress)
	switch {
	case answered && !answer.Moved && verdict == AnotherAddress:
		return false, core.Errorf(core.Refused, "This address has another street or postcode, so it is not a correction. Save it as a move.").On("address")
	case answered:
		return answer.Moved, nil
	case verdict == UnsureAddress:
		q := &AddressQuestion{Was: was, Is: is}
		return false, &core.Error{Code: core.Refused, Field: "address", Err: q, Message: q.Error() + " Choose whether this is a correction or a move."}
	}
	return verdict == AnotherAddress, nil
}

func leavesDistrict(r *core.Room, address string) bool {
	return factsAt(&r.Facts, address).Outcode != r.Facts.Outcode
}
