package room_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui/room"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
)

type phoneOnly struct{ *fake }

func (phoneOnly) Notices(context.Context, marketplace.ID) ([]notice.Notice, error) {
	var a notice.Agreement
	a.MayAnswer = true
	return []notice.Notice{{Agreement: &a, Current: true, Call: "They have no email address."}}, nil
}

func TestAHostWithNoComputerOrEmailMustBePhoned(t *testing.T) {
	m, request, d := quietRoom(), sent(), uitest.New(t)
	request.HostEmail = ""
	m.bookings[id(80)] = request
	d.Put(room.New(d, phoneOnly{m}, route.SetID("arrival", id(101))))
	d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{Began: []marketplace.ID{id(80)}}, nil
	}
	form(t, d, d.Page(), "Request this room").Verbs[1].Do()
	uitest.Wants(t, d.Page(), "The host has until", "to answer. They have no email address. Phone the host and record their answer")
	uitest.Lacks(t, d.Page(), "Email the host")
}
