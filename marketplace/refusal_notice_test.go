package marketplace_test

import m "settle.example/settle/marketplace"

var noticeRefusals = refusals{
	"to choose the always-on computer": func(s *refusal) { s.no(s.lead, m.NameNode{Device: s.lead.ID}).by(s.Founder) },
	"can record a phone call": func(s *refusal) {
		key := m.NoticeKey{Kind: m.TaskAnswerPairing, About: s.lead.Ask(s.driver.Offer(), s.lead.Arrival())}
		s.no(s.driver, m.RecordNotices{{Key: key, Outcome: m.NoticePhoned}}).by(s.lead)
	},
}
