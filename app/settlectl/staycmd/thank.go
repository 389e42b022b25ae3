package staycmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/sqlite"
)

// ThankCmd drafts an email to a host or volunteer.
type ThankCmd struct {
	About string `arg:"" name:"booking-or-pairing" help:"The ID of a finished booking or match. You can enter just the first 6 characters. With --for, enter a member's name or ID."`
	For   string `enum:",offer,approval,rent" default:"" placeholder:"offer|approval|rent" help:"Tell a member that you have their offer, that they are approved, or that their latest rent is paid."`
}

type thankOut struct {
	To       string   `json:"to"`
	Subject  string   `json:"subject"`
	Body     string   `json:"body"`
	Mailto   string   `json:"mailto"`
	Warnings []string `json:"warnings,omitempty"`
}

// Run prints an email of thanks. It sends and saves nothing.
func (c *ThankCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		draft := c.afterHelp
		if c.For != "" {
			draft = c.news
		}
		email, err := draft(e, s)
		if err != nil {
			return err
		}
		for _, warning := range email.Warnings {
			e.Warn(warning)
		}
		out := thankOut{email.To, email.Subject, email.Body, email.Link(), email.Warnings}
		return e.Answer(out, func(p *cli.Paper) {
			p.Printf("To: %s\nSubject: %s\n\n%s\n\nOpen it in your email program: %s\n", out.To, out.Subject, out.Body, out.Mailto)
		})
	})
}

func (c *ThankCmd) afterHelp(e *cli.Env, s *sqlite.Store) (thanks.Email, error) {
	id, err := bookingOrPairing(e, s, c.About)
	if err != nil {
		return thanks.Email{}, err
	}
	email, err := thanks.Volunteer(e.Ctx, s, id)
	if err != nil && core.CodeOf(err) == core.NotFound {
		return thanks.Host(e.Ctx, s, id)
	}
	return email, err
}

func (c *ThankCmd) news(e *cli.Env, s *sqlite.Store) (thanks.Email, error) {
	id, _, err := cli.FindAnyone(e, s, c.About)
	switch {
	case err != nil:
		return thanks.Email{}, err
	case c.For == "offer":
		return thanks.Offered(e.Ctx, s, id)
	case c.For == "approval":
		return thanks.Approved(e.Ctx, s, id)
	}
	return thanks.Paid(e.Ctx, s, id, core.MaxDate)
}
