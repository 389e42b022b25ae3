package importcmd

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/signup"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers/match"
)

// RepliesCmd imports the answers that came by email.
type RepliesCmd struct {
	Files   []string `arg:"" name:"file" help:"Saved emails (.eml or .msg), a folder of them, a CSV export or rows copied from your inbox. Use - to read standard input."`
	Rejects string   `placeholder:"FILE" type:"path" help:"Save the replies that you need to decide to this CSV file, with the reasons."`
	Save    []string `sep:"none" placeholder:"SOURCE" xor:"saving" help:"Also save a message from an arrival that was left for you to decide. Name it as the import does, such as reply.eml. Repeat this option for each message."`
	DryRun  bool     `xor:"saving,adding" help:"Show what would be imported without changing anything."`

	Accept     []string `sep:"none" placeholder:"SOURCE" help:"Also accept a reply that was left for you to decide. Name it as the import does. Repeat this option for each reply."`
	Add        []string `name:"add-colleague" sep:"none" placeholder:"SOURCE" xor:"adding" help:"Add the sender of a request from the support page as a colleague. Name it as the import does. Repeat this option for each request."`
	Signatures bool     `help:"Also save the answers where the only doubt is the signature. Read them with --dry-run first."`
	Offers     bool     `help:"Import the offers of rooms or help among the emails, instead of the replies."`

	Column map[string]string `mapsep:"none" placeholder:"FIELD=HEADING" help:"Choose which column to use for from, address, subject or body, such as subject=Title. Repeat this option for each field."`
	All    map[string]string `mapsep:"none" placeholder:"FIELD=VALUE" help:"With --offers, give one answer for every offer. For example, draft=yes saves a room as a draft if its rent is unclear or over the cap."`
	photoFlags

	pasted bytes.Buffer // standard input
}

type repliesAnswer struct {
	importAnswer
	Ignored  int        `json:"ignored"`
	Replies  []replyOut `json:"replies"`
	Problems []string   `json:"problems,omitempty"`
}

type replyOut struct {
	Source  string        `json:"source"`
	From    string        `json:"from"`
	Subject string        `json:"subject"`
	About   string        `json:"about,omitempty"`
	Answer  string        `json:"answer,omitempty"`
	Outcome reply.Outcome `json:"outcome"`
	Reason  string        `json:"reason,omitempty"`
	Ways    []cli.WayOut  `json:"ways,omitempty"`

	Text          string `json:"text,omitempty"`
	Doubtful      string `json:"doubtful,omitempty"`
	SignatureOnly bool   `json:"signature_only,omitempty"`
	WithNote      bool   `json:"with_note,omitempty"`

	AsksFor string `json:"asks_for,omitempty"` // a kind of help, in a request from the support page
}

func (c *RepliesCmd) read() (reply.Mail, error) {
	mail := reply.Mail{Columns: c.Column}
	for field := range c.Column {
		if !reply.IsField(field) {
			return mail, cli.UsageError{Err: fmt.Errorf("use from, address, subject or body with --column, not %q", field)}
		}
	}
	for _, path := range c.Files {
		if path == "-" {
			mail.Add("Standard input", io.TeeReader(os.Stdin, &c.pasted))
		} else {
			mail.AddFile(path)
		}
	}
	if len(mail.Messages) == 0 {
		return mail, core.Errorf(core.Invalid, "%s", strings.Join(mail.Problems, "\n"))
	}
	return mail, nil
}

// Run imports them.
func (c *RepliesCmd) Run(e *cli.Env) error {
	mail, err := c.read()
	if err != nil {
		return err
	}
	if c.Offers {
		return c.importOffers(e, mail)
	}
	if len(c.Photos)+len(c.All) > 0 {
		return cli.UsageError{Err: errors.New("use --photos and --all with --offers")}
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		plan, err := reply.Preview(e.Ctx, s, mail)
		if err != nil {
			return err
		}
		if err := e.CheckPrivate(c.Rejects); err != nil {
			return err
		}
		if err := c.tick(plan); err != nil {
			return err
		}
		if !c.DryRun {
			if plan, err = plan.Save(e.Ctx, s); err != nil {
				return stoppedAfter(plan.Count(reply.Saved), err)
			}
		}
		for _, source := range c.Save {
			if err := plan.SaveAnyway(e.Ctx, s, source); err != nil {
				return stoppedAfter(plan.Count(reply.Saved), err)
			}
		}
		for _, source := range c.Add {
			if err := plan.AddColleague(e.Ctx, s, source); err != nil {
				return stoppedAfter(plan.Count(reply.Saved), err)
			}
		}
		undecided := plan.Count(reply.ToDecide)
		if c.Rejects != "" {
			if err := e.ExportFile(accesslog.Of(accesslog.RejectedRows, undecided), c.Rejects, plan.WriteUndecided); err != nil {
				return err
			}
		}
		for _, problem := range plan.Problems() {
			e.Say("%s", problem)
		}
		if plan.Offers() != "" {
			e.Say("To add the offers, run this command again with --offers.")
		}
		if plan.HidesText() {
			e.Say("%s", reply.HiddenText)
		}
		err = e.Answer(c.answerFor(plan), func(p *cli.Paper) { printReplies(p, plan.Rows()) })
		if err == nil && undecided+len(plan.Problems()) > 0 {
			return cli.ErrPartial
		}
		return err
	})
}

func (c *RepliesCmd) tick(plan *reply.Plan) error {
	for i := range plan.Items {
		plan.Items[i].Ticked = c.Signatures && plan.Items[i].SignatureOnly()
	}
	rows := plan.Rows().Items
	for _, source := range c.Accept {
		matches := func(it reply.Item) bool { return it.Source == source && it.Choice() == "accept" }
		i := slices.IndexFunc(rows, matches)
		if i < 0 || slices.ContainsFunc(rows[i+1:], matches) {
			return core.Errorf(core.Invalid, "“%s” does not name one reply that you can accept. Use --dry-run to check.", cli.OneLine(source))
		}
		for i, it := range plan.Items {
			plan.Items[i].Ticked = it.Ticked || matches(it)
		}
	}
	return nil
}

func (c *RepliesCmd) importOffers(e *cli.Env, mail reply.Mail) error {
	var plan *reply.Plan
	err := e.WithStore(func(s *sqlite.Store, _ command.Me) (err error) {
		plan, err = reply.Preview(e.Ctx, s, mail)
		return err
	})
	if err != nil {
		return err
	}
	sayUnreadOffers(e, plan)
	if plan.Offers() == "" {
		return core.Errorf(core.Invalid, "Settle cannot read an offer in these emails. Leave out --offers to list them.")
	}
	t, err := intake.ReadList("The emails", []byte(plan.Offers()), "", intake.People.Columns)
	if err != nil {
		return err
	}
	people := PeopleCmd{photoFlags: c.photoFlags, importFlags: importFlags{
		DryRun: c.DryRun, Rejects: c.Rejects, All: c.All, paths: plan.OfferFiles(), pasted: c.pasted.Bytes(),
	}}
	people.emails = people.importEmails
	return people.importTable(e, intake.People, t)
}

// sayUnreadOffers names the files and offers that an import of offers leaves out.
func sayUnreadOffers(e *cli.Env, plan *reply.Plan) {
	for _, problem := range plan.Problems() {
		e.Say("%s", problem)
	}
	for _, it := range plan.Items {
		if _, err := signup.ReadOffers(it.Body); err != nil && signup.IsEmail(it.Body) {
			e.Say("%s has been left out. %s", it.Source, cli.OneLine(core.Sentence(err)))
		}
	}
}

func (c *RepliesCmd) answerFor(plan *reply.Plan) repliesAnswer {
	a := repliesAnswer{Ignored: plan.Count(reply.Ignored), Problems: plan.Problems(), importAnswer: importAnswer{
		Accepted: plan.Count(reply.Saved) + plan.Count(reply.Ready), Rejected: plan.Count(reply.ToDecide) + len(plan.Problems()),
		Unchanged: plan.Count(reply.Unchanged), DryRun: c.DryRun,
	}}
	for _, it := range plan.Items {
		about, asksFor := it.About, ""
		if it.Support != nil {
			about, asksFor = it.Support.Person, it.Support.Kind.String()
		}
		a.Replies = append(a.Replies, replyOut{
			it.Source, it.Sender(), it.Subject, cli.IDText(about), it.Answer(), it.Outcome, it.Reason, cli.WaysOut(waysToDecide(&it)),
			it.Text(), it.Doubtful(), it.SignatureOnly(), it.WithNote(), asksFor,
		})
	}
	return a
}

func waysToDecide(it *reply.Item) []command.Way {
	if r := it.Support; r != nil && !r.Person.IsZero() {
		ask := match.AskInTurn{Requests: []match.Request{{Need: match.Need{Arrival: r.Person, Kind: r.Kind}}}}
		return []command.Way{{Label: "Find a volunteer", Do: ask}}
	}
	if it.Outcome != reply.ToDecide || it.Request == nil {
		return nil
	}
	return []command.Way{{Label: "Accept", Do: it.Request.Answer(true)}, {Label: "Decline", Do: it.Request.Answer(false)}}
}

func printReplies(p *cli.Paper, plan *reply.Plan) {
	for _, it := range plan.Items {
		p.Printf("%s: %s (%s)\n", it.Status(), it.Sender(), it.Source)
		texts := []string{it.Summary, it.Reason}
		if words := it.Excerpt(); words != "" && words != it.Doubtful() {
			texts = append(texts, "They wrote: "+words)
		}
		if words := it.Doubtful(); words != "" && it.Outcome == reply.Saved {
			texts = append(texts, "Saved with these words: "+words)
		} else if words != "" {
			texts = append(texts, "Check these words: "+words)
		}
		for _, text := range append(texts, it.TaskStatus()) {
			if text != "" {
				p.Printf("    %s\n", cli.OneLine(text))
			}
		}
		if cli.ShowWays(p, waysToDecide(&it)); it.SaveAnyway() != nil {
			p.Printf("    Save as a task: add --save %q\n", it.Source)
		} else if it.Support != nil && it.Support.Person.IsZero() {
			p.Printf("    Add as a colleague: add --add-colleague %q\n", it.Source)
		} else if it.SignatureOnly() {
			p.Printf("    If that is only a signature: add --signatures\n")
		} else if it.Choice() == "accept" {
			p.Printf("    Accept with the other replies: add --accept %q\n", it.Source)
		}
	}
	p.Printf("%s\n", plan)
}
