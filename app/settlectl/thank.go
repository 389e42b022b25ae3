package main

import (
	"settle.example/settle/internal/feature/thanks"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

type thankCmd struct {
	About string `arg:"" name:"booking-or-pairing" help:"The ID of a finished booking or match. You can enter just the first 6 characters."`
}

type thankOut struct {
	To       string   `json:"to"`
	Subject  string   `json:"subject"`
	Body     string   `json:"body"`
	Mailto   string   `json:"mailto"`
	Warnings []string `json:"warnings,omitempty"`
}

// Run prints an email of thanks. It sends and saves nothing.
func (c *thankCmd) Run(e *env) error {
	return e.with(func(s *sqlite.Store, _ marketplace.Me) error {
		id, err := e.bookingOrPairing(s, c.About)
		if err != nil {
			return err
		}
		email, err := thanks.Volunteer(e.ctx, s, id)
		if err != nil && marketplace.CodeOf(err) == marketplace.NotFound {
			email, err = thanks.Host(e.ctx, s, id)
		}
		if err != nil {
			return err
		}
		for _, warning := range email.Warnings {
			e.warn(warning)
		}
		out := thankOut{email.To, email.Subject, email.Body, email.Link(), email.Warnings}
		return e.answer(out, func(p *paper) {
			p.f("To: %s\nSubject: %s\n\n%s\n\nOpen it in your email program: %s\n", out.To, out.Subject, out.Body, out.Mailto)
		})
	})
}
