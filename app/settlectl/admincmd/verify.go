package admincmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// DigestCmd prints the digest.
type DigestCmd struct{}

// Run prints it.
func (c *DigestCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		digest, err := s.Digest(e.Ctx)
		if err != nil {
			return err
		}
		if isPartial, err := s.IsPartial(e.Ctx); err != nil {
			return err
		} else if isPartial {
			e.Say("This computer only holds your own records, so other people’s computers show a different hash.")
		}
		if n, err := countWaiting(e, s); err != nil {
			return err
		} else if n > 0 {
			e.Say("This computer cannot apply %s until it receives some earlier changes from other computers. "+
				"Until then, computers that show the same hash may still have different data.", plural.Count(n, "change", "changes"))
		}
		return e.Answer(struct {
			Digest string `json:"digest"`
		}{digest}, func(p *cli.Paper) { p.Printf("%s\n", digest) })
	})
}

// countWaiting counts the audited entries that lack a dependency.
func countWaiting(e *cli.Env, s *sqlite.Store) (int, error) {
	rows, err := s.Audit(e.Ctx)
	n := 0
	for _, r := range rows {
		if r.Outcome == core.Waiting {
			n++
		}
	}
	return n, err
}

// VerifyCmd checks the data.
type VerifyCmd struct {
	Rebuild bool `help:"Rebuild the records from the change history. This only works if the history is not damaged."`
}

// Run checks it.
func (c *VerifyCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		r, err := s.Verify(e.Ctx, nil)
		if err != nil {
			return err
		}
		rebuilt := false
		if r.Stale && c.Rebuild {
			if err := s.Rebuild(e.Ctx); err != nil {
				return err
			}
			if r, err = s.Verify(e.Ctx, nil); err != nil {
				return err
			}
			rebuilt = true
		}
		err = e.Answer(struct {
			Devices    int      `json:"devices"`
			Entries    int      `json:"entries"`
			Signatures int      `json:"signatures"`
			Private    int      `json:"private_parts"`
			Subjects   int      `json:"subjects"`
			Problems   []string `json:"problems"`
			Stale      bool     `json:"stale"`
			Rebuilt    bool     `json:"rebuilt,omitempty"`
		}{r.Devices, r.Entries, r.Signatures, r.Private, r.Subjects, cli.OrEmpty(r.Problems), r.Stale, rebuilt}, func(p *cli.Paper) {
			p.Printf("Changes checked: %d. Computers: %d. Signatures: %d. Sets of private details: %d. Records: %d.\n", r.Entries, r.Devices, r.Signatures, r.Private, r.Subjects)
			if len(r.Problems) == 0 {
				p.Printf("No problems were found.\n")
			}
		})
		if err != nil || len(r.Problems) == 0 {
			return err
		}
		for _, p := range r.Problems {
			e.Say("%s", p)
		}
		if r.Stale {
			e.Say("The change history is not damaged. Run settlectl verify --rebuild to fix the records.")
		}
		return cli.ErrReported
	})
}
