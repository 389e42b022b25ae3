package callsheet

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/reply"
)

// ReplyPanel is where a lead pastes or drops emailed replies, checks them and saves them all at once.
// The page passes on what is pasted or dropped, and tells it to reload. It is hidden until used.
type ReplyPanel struct {
	desk    ui.Desk
	store   reply.Store
	resized func()
	box     *fyne.Container
	latest  ui.Latest

	mail    reply.Mail // everything given since the panel opened, so that contradictions between files are found
	plan    *reply.Plan
	busy    bool
	saving  bool // a preview read now would mix saved and unsaved replies
	queued  []func(*reply.Mail)
	closes  int // so that reading which ends later does not open the panel again
	limit   int
	dealt   map[replyKey]dealtReply
	ticked  map[replyKey]bool
	leftOut map[replyKey]bool
	saver   *xwidget.Button
	ranked  []rankedSaver
	totals  *xwidget.Text
}

// NewReplyPanel makes a panel. resized is called whenever its size may have changed.
func NewReplyPanel(desk ui.Desk, store reply.Store, resized func()) *ReplyPanel {
	p := &ReplyPanel{desk: desk, store: store, resized: resized, box: xwidget.VBox(0), limit: repliesAtATime, dealt: map[replyKey]dealtReply{}}
	p.ticked, p.leftOut = map[replyKey]bool{}, map[replyKey]bool{}
	p.box.Hide()
	return p
}

// Content returns the panel.
func (p *ReplyPanel) Content() fyne.CanvasObject { return p.box }

// Open shows the panel.
func (p *ReplyPanel) Open() {
	if !p.box.Visible() { // the page would scroll past the panel to keep a focused list in view
		xwidget.ResetFocus(p.desk.Window().Canvas())
	}
	p.box.Show()
	p.show()
}

func (p *ReplyPanel) close() {
	p.mail, p.plan, p.limit, p.dealt = reply.Mail{}, nil, repliesAtATime, map[replyKey]dealtReply{}
	p.busy, p.queued, p.closes = false, nil, p.closes+1
	clear(p.ticked)
	clear(p.leftOut)
	p.box.Objects = nil
	p.box.Hide()
	p.resized()
}

// Pasted implements [ui.Paster].
func (p *ReplyPanel) Pasted(text string) {
	if strings.TrimSpace(text) == "" {
		p.desk.Toast("There is nothing to paste. Select the replies in your inbox and copy them first.", nil)
		return
	}
	p.add(func(m *reply.Mail) { m.Add("The pasted text", strings.NewReader(text)) })
}

// Dropped implements [ui.Dropper].
func (p *ReplyPanel) Dropped(files []fyne.URI) {
	p.add(func(m *reply.Mail) {
		for _, f := range files {
			m.AddFile(f.Path())
		}
	})
}

func (p *ReplyPanel) addFile(path string) { p.add(func(m *reply.Mail) { m.AddFile(path) }) }

// Reload implements [ui.Reloader].
func (p *ReplyPanel) Reload(core.Change) {
	if p.plan != nil {
		p.add(func(*reply.Mail) {})
	}
}

// add reads more mail in the background, after any reading that has already started.
func (p *ReplyPanel) add(read func(*reply.Mail)) {
	p.queued = append(p.queued, read)
	p.next()
}

func (p *ReplyPanel) next() {
	if p.busy || p.saving || len(p.queued) == 0 {
		return
	}
	reads, closes := p.queued, p.closes
	mail := reply.Mail{Messages: slices.Clone(p.mail.Messages), Problems: slices.Clone(p.mail.Problems)}
	p.busy, p.queued = true, nil
	ui.Load(p.desk.Work(), &p.latest, func(ctx context.Context) (*reply.Plan, error) {
		for _, read := range reads {
			read(&mail)
		}
		return reply.Preview(ctx, p.store, mail)
	}, func(plan *reply.Plan, err error) {
		if closes != p.closes {
			return
		}
		if p.busy = false; err != nil {
			p.desk.Fail(err)
		} else if len(mail.Messages)+len(mail.Problems) > 0 {
			p.mail, p.plan = mail, plan
			p.Open()
		}
		p.next()
	})
}

func (p *ReplyPanel) save() {
	shown, result, read := p.plan, p.plan, len(p.mail.Messages)
	p.saving = true
	p.show()
	p.desk.Long("Saving replies", func(ctx context.Context, progress func(done, total int)) (err error) {
		result, err = shown.SaveWithProgress(ctx, p.store, progress)
		return err
	}, func(err error) {
		p.saving = false
		clear(p.ticked) // whatever was not saved has to be chosen again
		rows := result.Rows()
		for i := range rows.Items {
			if it := &rows.Items[i]; it.Outcome == reply.Saved {
				status := it.Status()
				if it.Answer() != "" { // the tag is about the reply, and a host's booking has still to be confirmed
					status += " by email"
				}
				p.dealt[replyKeyOf(it)] = dealtReply{*it, status}
			}
		}
		if err != nil {
			p.desk.Fail(err)
		}
		if n := rows.Count(reply.Saved); n > 0 {
			p.desk.Toast("You have saved "+plural.Count(n, "reply", "replies")+".", nil)
		}
		left := len(result.Items) - result.Count(reply.Saved) - result.Count(reply.Unchanged) + len(result.Problems())
		if err == nil && len(p.mail.Messages) == read && left == 0 {
			p.close() // nothing is left to read, and the requests are underneath
		} else {
			p.plan = result
			p.show()
		}
		p.Reload(core.Change{})
	})
}

// countToSave passes the ticks to the plan, and updates the totals and the Save buttons.
func (p *ReplyPanel) countToSave() {
	counted := reply.Plan{Items: slices.Clone(p.plan.Items)}
	for i := range p.plan.Items {
		it := &p.plan.Items[i]
		if it.Ticked = p.ticked[tickKeyOf(it)] && it.Choice() != ""; it.Ticked || it.Outcome == reply.Ready {
			counted.Items[i].Outcome = reply.Ready
		} else if _, ok := p.dealt[replyKeyOf(it)]; ok {
			counted.Items[i].Outcome, it.Decided = reply.Saved, true
		}
	}
	counted = *counted.Rows()
	n := counted.Count(reply.Ready)
	p.totals.SetContent(counted.String())
	p.saver.SetText("Save " + plural.Count(n, "reply", "replies"))
	p.saver.Hidden = n == 0
	if n == 0 && slices.ContainsFunc(counted.Items, func(it reply.Item) bool { return it.AddsTask() }) {
		p.saver.Text, p.saver.Hidden = "Save as tasks", false
	}
	for _, row := range p.ranked {
		if p.isIncluded(row.key) {
			n++
		}
		row.button.Text = saveDown + " (" + plural.Count(n, "reply", "replies") + ")"
	}
	p.box.Refresh()
}

func (p *ReplyPanel) show() {
	paste := xwidget.NewButton(xwidget.Secondary, "Paste replies", func() { p.Pasted(fyne.CurrentApp().Clipboard().Content()) })
	choose := xwidget.NewButton(xwidget.Secondary, "Choose a file", func() {
		p.desk.Open("Choose a saved email or CSV export", []string{".eml", ".msg", ".csv", ".txt"}, p.addFile)
	})
	folder := xwidget.NewButton(xwidget.Secondary, "Choose a folder", func() {
		ui.ChooseFolder(p.desk.Window(), p.desk.Work(), "Choose a folder of saved emails", p.addFile)
	})
	actions := []fyne.CanvasObject{paste, choose, folder, xwidget.NewButton(xwidget.Quiet, "Close replies", p.close)}
	parts := []fyne.CanvasObject{xwidget.NewText(xwidget.Body, "Select the replies and offers in your inbox, copy them and paste them here. "+
		"You can also drag saved emails (.eml or .msg) or a CSV export onto this page. You can check them before you save.")}
	if p.saving {
		actions, parts = nil, []fyne.CanvasObject{xwidget.NewText(xwidget.Body, "Saving the replies…")}
	} else if p.plan != nil {
		parts = p.preview()
		if offers := p.plan.Offers(); offers != "" {
			actions = slices.Insert(actions, 0, fyne.CanvasObject(xwidget.NewButton(xwidget.Secondary, "Check offers", func() {
				if p.saver.Visible() { // leaving the page would lose them
					p.desk.Toast("Save the replies first, then select “Check offers”.", nil)
					return
				}
				files := strings.Join(p.plan.OfferFiles(), "\n")
				p.desk.Go(ui.To(ui.PageImport).Set("what", "people").Set("text", offers).Set("emails", files))
			})))
		}
		p.saver = xwidget.NewButton(xwidget.Primary, "", p.save)
		actions = slices.Insert(actions, 0, fyne.CanvasObject(p.saver))
		p.countToSave()
	}
	body := xwidget.VBox(look.Space8, append([]fyne.CanvasObject{xwidget.Flow(look.Space8, actions...)}, parts...)...)
	p.box.Objects = []fyne.CanvasObject{xwidget.NewTitledCard("Replies by email", body)}
	p.box.Refresh()
	p.resized()
}

// repliesHelp returns the help about emailed replies.
func repliesHelp() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Replies to emails", Body: "Replies go to your team’s mailbox, which Settle does not read. " +
			"Copy the replies from your inbox, then select “Import replies”. Settle only saves a clear answer from the " +
			"person who was asked. It lists any other replies for you to decide. When you save, those replies and emails from arrivals " +
			"become tasks on the Home page."},
		{Heading: "Saved emails", Body: "Copied rows can hide a condition, so saved emails are safer. In classic Outlook, drag the " +
			"emails into a folder, then choose that folder. In new Outlook or Gmail, save each email as an .eml file."},
	}
}
