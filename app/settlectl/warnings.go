package main

import (
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/safety"
)

// warningsOut is what the user may know about the people on a record.
type warningsOut struct {
	Warnings []string `json:"warnings,omitempty"`
}

func (e *env) warningsAbout(s safety.Source, subject caution.Subject) (warningsOut, error) {
	w, err := safety.Read(e.ctx, s, caution.About, subject)
	return warningsOut{w.Sentences()}, err
}

func (w warningsOut) showWarnings(p *paper) {
	for _, sentence := range w.Warnings {
		p.f("%s\n\n", line(sentence))
	}
}
