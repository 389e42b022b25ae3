package staycmd

import (
	"cmp"
	"errors"
	"math"
	"path/filepath"
	"strings"

	"settle.example/settle/app/savefile"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/settlectl/guestcmd"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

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
	guestcmd.TriesOut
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
	return e.With(func(s *sqlite.Store, _ command.Me) error {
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
			for _, warning := range savefile.Outdated(c.Sent, all) {
				e.Say("%s", cli.Line(warning))
			}
		}
		all, done = savefile.In(c.Sent, all), "marked as sent"
		if len(all) == 0 {
			return core.Errorf(core.NotFound, "None of the waiting emails is in %s. Check the folder. "+
				"If the plans have changed, save the emails again.", c.Sent)
		}
		_, err = e.Do(s, savefile.Sent(all))
	} else if len(all) > 0 {
		err = c.saveDrafts(e, s, notices)
	}
	if err != nil {
		return err
	}
	out := make([]draftOut, len(all))
	for i, d := range all {
		out[i] = draftOut{d.To, filepath.Join(c.Drafts+c.Sent, savefile.FileName(d)), d.Outside}
		if d.Outside && c.Drafts != "" {
			e.Warn(d.Caution())
		}
	}
	return e.Answer(out, func(p *cli.Paper) {
		p.F("%s %s. To see who is still waiting, run settlectl notices --phone.\n", plural.Of(len(all), "email"), done)
		if c.Drafts != "" && len(all) > 0 {
			p.F("%s\nBefore you delete them, run %s.\n", savefile.Advice, cli.Words("notices --sent", `"`+c.Drafts+`"`))
		}
	})
}

func (c *NoticesCmd) saveDrafts(e *cli.Env, s *sqlite.Store, notices []notice.Notice) error {
	all, agreements, err := savefile.WithAgreements(e.Ctx, s, notices, e.Time())
	if err != nil {
		return err
	}
	if err := accesslog.Of(accesslog.DraftEmails, len(all)).Record(e.Ctx, s); err != nil {
		return err
	}
	return savefile.Save(e.Ctx, c.Drafts, all, agreements...)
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
		out[i] = noticeOut{"", n.ID, n.Key.Kind, n.Key.Reminder, n.State, cli.Instant(n.At), checkOf(&n), n.ToPassOn(), guestcmd.TriesOf(n.Tries)}
		if !n.Key.Person.IsZero() {
			out[i].Person = n.Key.Person.String()
		}
	}
	return e.Answer(out, func(p *cli.Paper) {
		if len(all) == 0 {
			p.F("There are no notifications to show.\n")
		}
		for _, n := range all {
			p.F("%s  %s: %s\n", cli.Short(n.ID), n.Status(now), cli.Line(n.Who()))
			p.F("    %s\n", cli.Line(strings.TrimSpace(n.Summary()+" "+n.Explanation(now))))
			if n.Call == "" {
				continue
			}
			p.F("    %s\n", cli.Line(n.Number()))
			if words := n.ToPassOn(); words != "" {
				p.F("    %s\n", cli.Line(words))
			}
			if still := n.StillGo(); still != nil && n.MayRecordAnswer() {
				cli.ShowWays(p, []command.Way{{Label: "Driver can still go", Do: still}})
			}
			if n.NeedsAnswer() && n.InPerson {
				p.F("    They have chosen to answer requests themselves, so ask them to open Settle.\n")
			} else if n.NeedsAnswer() && n.MayRecordAnswer() {
				cli.ShowWays(p, []command.Way{{Label: "Accept", Do: n.Answer(true)}, {Label: "Decline", Do: n.Answer(false)}})
			}
			cli.ShowWays(p, []command.Way{{Label: "Mark as contacted", Do: n.Told(now)}, {Label: "No answer", Do: n.NoAnswer()}})
			if all[0].ID == all[len(all)-1].ID && n.Email != "" && !n.Contact.MailOff { // too long for a list
				link, text := n.Mailto(now)
				p.F("    Send an email: %s\n", link)
				if notice.NeedsPasting(link) {
					p.F("    The text is too long for the link, so paste it into the email:\n\n%s\n\n", text)
				}
			}
		}
	})
}

type ToldCmd struct {
	About    string `arg:"" name:"booking-or-pairing" help:"The ID of the booking or match. You can enter just the first 6 characters."`
	NoAnswer bool   `xor:"who" help:"Record that nobody answered. They stay on the list of people to phone."`
	Undo     bool   `help:"With --no-answer, undo the latest unanswered call."`
	Guest    bool   `xor:"who" help:"Record that you have given the guest their host’s or volunteer’s new phone number."`

	Also   []string `xor:"who" placeholder:"PAIRING" help:"Other matches that the same call covered, such as the rest of an outing."`
	Guests []string `xor:"who" name:"outing-guests" placeholder:"ARRIVAL" help:"Record that you have told these guests about an outing. Enter the ID of its offer or event instead of a match."`
}

// tellGuest ends the task to pass on a new number.
func (c *ToldCmd) tellGuest(e *cli.Env, s *sqlite.Store) error {
	id, err := bookingOrPairing(e, s, c.About)
	if err != nil {
		return err
	}
	agenda, err := s.Agenda(e.Ctx, today.Query{Kind: notice.TaskGiveNumber, Every: true, Limit: math.MaxInt32})
	if err != nil {
		return err
	}
	for _, task := range agenda.Tasks {
		told, ok := task.Ways()[0].Do.(bookings.RecordNotices)
		if !ok || told[0].Key.About != id {
			continue
		}
		if _, err := e.Do(s, told); err != nil {
			return err
		}
		out := []noticeOut{{About: id, Kind: task.Kind, State: notice.Telephoned, At: cli.Instant(core.InstantOf(e.Time()))}}
		return e.Answer(out, func(p *cli.Paper) { p.F("You have recorded that the guest has the new number.\n") })
	}
	return core.Errorf(core.Refused, "There is no new phone number to give to this guest.")
}

// command records the call, about the notice that the call sheet shows if there is one.
func (c *ToldCmd) command(all []notice.Notice, now core.Instant) (command.Command, error) {
	n := append(notice.CallSheet(all), all[len(all)-1])[0]
	switch {
	case !c.NoAnswer:
		return all[0].Told(now), nil
	case c.Undo && n.Tries.Count == 0:
		return nil, core.Errorf(core.Invalid, "There is no unanswered call to undo.")
	case c.Undo:
		return n.UndoNoAnswer(), nil
	case n.OfTrust:
		return nil, core.Errorf(core.Refused, "This room is managed by the trust, so there is no host to phone.")
	}
	return n.NoAnswer(), nil
}

// Run records a phone call.
func (c *ToldCmd) Run(e *cli.Env) error {
	if c.Undo && !c.NoAnswer {
		return cli.UsageError{Err: errors.New("use --undo with --no-answer")}
	}
	return e.With(func(s *sqlite.Store, _ command.Me) error {
		if len(c.Guests) > 0 {
			return c.tellOfOuting(e, s)
		}
		if c.Guest {
			return c.tellGuest(e, s)
		}
		all, err := noticesAbout(e, s, cmp.Or(c.About, "?"))
		if err != nil {
			return err
		}
		if len(all) == 0 || !all[len(all)-1].Current {
			return core.Errorf(core.Refused,
				"This host or volunteer does not need to be contacted. To see who to phone, run settlectl notices --phone.")
		}
		command, err := c.command(all, core.InstantOf(e.Time()))
		if err != nil {
			return err
		}
		for _, id := range c.Also {
			more, err := noticesAbout(e, s, cmp.Or(id, "?"))
			if err != nil {
				return err
			}
			if len(more) > 0 { // --also excludes --no-answer, so this is a call that was answered
				command = append(command.(bookings.RecordNotices), more[0].Told(core.InstantOf(e.Time()))...)
			}
		}
		if _, err = e.Do(s, command); err == nil {
			all, err = s.Notices(e.Ctx, all[0].ID)
		}
		if err != nil {
			return err
		}
		return showNotices(e, all)
	})
}
