package sharing

import (
	"context"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
)

// joinAgain asks for an invitation to rejoin with.
func (s *screen) joinAgain() {
	code := xwidget.NewTextField("SETTLE…")
	code.MaxLength = 4000
	field := xwidget.NewField("Invitation code (if you do not have a file)", "", code)
	s.desk.Dialog("Use a new invitation", xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Body, "This computer will rejoin the system with a new security key. "+
			"You will keep your work and your room calendars."), field),
		ui.Verb{Text: "Use code", Kind: xwidget.Secondary, Do: func() bool {
			if code.Text() == "" {
				field.SetError("Enter or paste the code.")
				return false
			}
			s.rejoin("", code.Text())
			return true
		}},
		ui.Verb{Text: "Choose file", Kind: xwidget.Primary, Do: func() bool {
			s.desk.Open("Choose the invitation file", nil, func(path string) { s.rejoin(path, "") })
			return true
		}})
}

func (s *screen) rejoin(file, code string) {
	ui.RunLong(s.desk, "Joining again", func(ctx context.Context, _ func(int, int)) error {
		return s.network.JoinAgain(ctx, file, code)
	}, func() {
		s.desk.Toast("The new invitation has been saved. This computer will rejoin when it next connects to another computer.", nil)
		s.load()
	})
}
