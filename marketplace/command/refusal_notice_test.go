package command_test

import (
	"time"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
)

var noticeRefusals = fixture.Refusals{
	"to choose the always-on computer": func(s *fixture.Refusal) { s.No(s.Lead, members.NameNode{Device: s.Lead.ID}).By(s.Founder) },
	"no longer has tasks for them": func(s *fixture.Refusal) {
		message := arrivals.RecordMessage{Arrival: s.OtherArrival, Topic: arrivals.MessageCall}
		s.May(s.Lead, message)
		s.Advance(2 * 365 * 24 * time.Hour)
		s.No(s.Lead, message) // the advice is to use email, outside Settle
	},
	"can record a phone call": func(s *fixture.Refusal) {
		key := core.NoticeKey{Kind: command.TaskAnswerPairing, About: s.Lead.Ask(s.Driver.Offer(), s.Lead.Arrival())}
		s.No(s.Driver, bookings.RecordNotices{{Key: key, Outcome: core.NoticePhoned}}).By(s.Lead)
	},
}
