package cli

import (
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/safety"
)

// WarningsOut is what the user may know about the people on a record.
type WarningsOut struct {
	Warnings []string `json:"warnings,omitempty"`
}

func (e *Env) WarningsAbout(s safety.Source, subject caution.Subject) (WarningsOut, error) {
	w, err := safety.Read(e.Ctx, s, caution.About, subject)
	return WarningsOut{w.Sentences()}, err
}

func (w WarningsOut) ShowWarnings(p *Paper) {
	for _, sentence := range w.Warnings {
		p.F("%s\n\n", Line(sentence))
	}
}
