package staycmd

import (
	"path/filepath"
	"strings"

	"settle.example/settle/app/savefile"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/email"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite"
)

// NoticesCmd shows which hosts and volunteers have been notified, and who needs a phone call.
type NoticesCmd struct {
	About string `arg:"" optional:"" name:"booking-or-pairing" help:"The ID of a booking or match. You can enter just the first 6 characters. Default: all open or recently updated bookings and matches."`
	Phone bool   `xor:"drafts" help:"Only list the people you need to phone."`

	Drafts string `xor:"drafts" type:"path" placeholder:"FOLDER" help:"Save all waiting emails in a new folder, to send from your own mailbox."`
	Sent   string `xor:"drafts" type:"path" placeholder:"FOLDER" help:"Record that you have sent the emails in this folder. First delete any that you did not send."`
}

type noticeOut struct {
	Person   string        `json:"person"`
	About    core.ID       `json:"about"`
	Kind     core.TaskKind `json:"kind"`
	Reminder bool          `json:"reminder"`
	State    notice.State  `json:"state"`
	At       string        `json:"at"`
	Check    string        `json:"check,omitempty"` // of a question's terms
	Tell     string        `json:"tell,omitempty"`  // what to say on the phone
	cli.TriesOut
}

// checkOf is empty for a past notice, whose terms are not known.
func checkOf(n *notice.Notice) string {
	if !n.Current {
		return ""
	}
	return n.Check()
}

// Run lists who has been told.
func (c *NoticesCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		all, err := noticesAbout(e, s, c.About)
		if err != nil {
			return err
		}
		if c.Drafts+c.Sent != "" {
			return c.runDrafts(e, s, all)
		}
		if c.Phone {
			all = notice.CallSheet(all)
			all = all[:notice.CountCalls(all)]
		}
		return showNotices(e, all)
	})
}

type draftOut struct {
	To      string `json:"to"`
	File    string `json:"file"`
	Outside bool   `json:"outside_domains,omitempty"`
}

// runDrafts saves the waiting emails, or marks those in a folder as sent.
func (c *NoticesCmd) runDrafts(e *cli.Env, s *sqlite.Store, notices []notice.Notice) (err error) {
	if err := e.CheckPrivate(c.Drafts); err != nil {
		return err
	}
	all, done := notice.Drafts(notices, core.InstantOf(e.Time())), "saved"
	if c.Sent != "" {
		if c.About == "" { // otherwise the other emails may still be waiting
			for _, warning := range savefile.OutdatedDrafts(c.Sent, all) {
				e.Say("%s", cli.OneLine(warning))
			}
		}
		all, done = savefile.DraftsIn(c.Sent, all), "marked as sent"
		if len(all) == 0 {
			return core.Errorf(core.NotFound, "None of the waiting emails is in %s. Check the folder. "+
				"If the plans have changed, save the emails again.", c.Sent)
		}
		_, err = e.Do(s, savefile.RecordDraftsSent(all))
	} else if len(all) > 0 {
		err = c.saveDrafts(e, s, notices)
	}
	if err != nil {
		return err
	}
	out := make([]draftOut, len(all))
	for i, d := range all {
		out[i] = draftOut{d.To, filepath.Join(c.Drafts+c.Sent, savefile.DraftName(d)), d.Outside}
		if d.Outside && c.Drafts != "" {
			e.Warn(d.Caution())
		}
	}
	return e.Answer(out, func(p *cli.Paper) {
		p.Printf("%s %s. To see who is still waiting, run settlectl notices --phone.\n", plural.Of(len(all), "email"), done)
		if c.Drafts != "" && len(all) > 0 {
			p.Printf("%s\nBefore you delete them, run %s.\n", savefile.DraftsAdvice, cli.ShellLine("notices --sent", `"`+c.Drafts+`"`))
		}
	})
}

func (c *NoticesCmd) saveDrafts(e *cli.Env, s *sqlite.Store, notices []notice.Notice) error {
	all, agreements, err := savefile.DraftsWithAgreements(e.Ctx, s, notices, e.Time())
	if err != nil {
		return err
	}
	if err := accesslog.Of(accesslog.DraftEmails, len(all)).Record(e.Ctx, s); err != nil {
		return err
	}
	return savefile.WriteDrafts(e.Ctx, c.Drafts, all, agreements...)
}

func noticesAbout(e *cli.Env, s *sqlite.Store, typed string) ([]notice.Notice, error) {
	if typed == "" {
		return s.Notices(e.Ctx, core.ID{})
	}
	id, err := bookingOrPairing(e, s, typed)
	if err != nil {
		return nil, err
	}
	return s.Notices(e.Ctx, id)
}

func bookingOrPairing(e *cli.Env, s *sqlite.Store, typed string) (core.ID, error) {
	id, err := e.Pairing(s, typed)
	if err != nil {
		id, err = e.Booking(s, typed)
	}
	if err == nil {
		err = s.WithView(e.Ctx, func(v command.View) (err error) {
			if _, err = v.OfferOfPairing(id); err != nil {
				_, err = v.RoomOfBooking(id)
			}
			return err
		})
	}
	return id, err
}

func showNotices(e *cli.Env, all []notice.Notice) error {
	out, now := make([]noticeOut, len(all)), core.InstantOf(e.Time())
	for i, n := range all {
		out[i] = noticeOut{"", n.ID, n.Key.Kind, n.Key.Reminder, n.State, cli.InstantText(n.At), checkOf(&n), n.ToPassOn(), cli.TriesOf(n.Tries)}
		if !n.Key.Person.IsZero() {
			out[i].Person = n.Key.Person.String()
		}
	}
	return e.Answer(out, func(p *cli.Paper) {
		if len(all) == 0 {
			p.Printf("There are no notifications to show.\n")
		}
		for _, n := range all {
			p.Printf("%s  %s: %s\n", cli.ShortID(n.ID), n.Status(now), cli.OneLine(n.Who()))
			p.Printf("    %s\n", cli.OneLine(strings.TrimSpace(n.Summary()+" "+n.Explanation(now))))
			if n.Call == "" {
				continue
			}
			p.Printf("    %s\n", cli.OneLine(n.Number()))
			if words := n.ToPassOn(); words != "" {
				p.Printf("    %s\n", cli.OneLine(words))
			}
			if still := n.StillGo(); still != nil && n.MayRecordAnswer() {
				cli.ShowWays(p, []command.Way{{Label: "Driver can still go", Do: still}})
			}
			if n.NeedsAnswer() && n.InPerson {
				p.Printf("    They have chosen to answer requests themselves, so ask them to open Settle.\n")
			} else if n.NeedsAnswer() && n.MayRecordAnswer() {
				cli.ShowWays(p, []command.Way{{Label: "Accept", Do: n.Answer(true)}, {Label: "Decline", Do: n.Answer(false)}})
			}
			cli.ShowWays(p, []command.Way{{Label: "Mark as contacted", Do: n.Told(now)}, {Label: "No answer", Do: n.NoAnswer()}})
			if all[0].ID == all[len(all)-1].ID && n.Email != "" && !n.Contact.MailOff { // too long for a list
				link, text := n.Mailto(now)
				p.Printf("    Send an email: %s\n", link)
				if email.NeedsPasting(link) {
					p.Printf("    The text is too long for the link, so paste it into the email:\n\n%s\n\n", text)
				}
			}
		}
	})
}
