package payments

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/payment"
)

// askAboutFirstList runs next at once, unless finance has an earlier list that the user has not chosen to replace.
func (s *screen) askAboutFirstList(m *payment.Month, next func()) {
	first := m.UnpaidList()
	cannotExport := m.List.Refusal() != nil
	if first.IsZero() || first == s.replacing || cannotExport {
		next()
		return
	}

	body := m.AskedTwice() + "\n\nIf finance has paid the first list, mark it as paid and then export again. " +
		"If they have not, replace it and tell them not to pay it."
	s.desk.Dialog("Has finance paid the first list?", xwidget.NewText(xwidget.Body, body),
		ui.Verb{Text: "Cancel", Kind: xwidget.Secondary},
		ui.Verb{Text: "Replace the first list", Kind: xwidget.Secondary, Do: func() bool {
			s.replacing = first
			next()
			return true
		}},
		ui.Verb{Text: "Mark as paid", Kind: xwidget.Primary, Do: func() bool {
			s.askFirstListPaid()
			return true
		}})
}

func (s *screen) askFirstListPaid() {
	recorded, err := s.got.month.Copy()
	if err != nil {
		s.desk.Fail(err)
		return
	}
	s.askPaid(recorded.Balances())
}
