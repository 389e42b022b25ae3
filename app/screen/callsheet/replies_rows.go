package callsheet

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/reply"
)

// repliesAtATime is how many rows are added at a time.
const repliesAtATime = 20

// replyKey identifies a reply from one preview to the next.
type replyKey struct {
	source, subject string
	about           core.ID
	body, reason    string
}

func replyKeyOf(it *reply.Item) replyKey {
	return replyKey{it.Source, it.Subject, cmp.Or(it.First, it.About), it.Body, ""}
}

// tickKeyOf includes the reason, so that a new doubt removes the tick.
func tickKeyOf(it *reply.Item) replyKey {
	return replyKey{it.Source, it.Subject, cmp.Or(it.First, it.About), it.Body, it.Reason}
}

// dealtReply is a reply that was saved or decided here. Its row stays as it was, so that a click never lands on somebody else.
type dealtReply struct {
	reply.Item
	status string
}

var (
	replyOrder = []reply.Outcome{reply.ToDecide, reply.Ready, reply.Saved, reply.Unchanged, reply.Ignored}
	replyTones = map[reply.Outcome]look.Tone{reply.ToDecide: look.Warning, reply.Ready: look.Info}

	answerTones = map[string]look.Tone{"accept": look.Success, "decline": look.Neutral}
)

// replyTone gives an answer the colour that it has on the Requests page.
func replyTone(it *reply.Item) look.Tone {
	if tone, ok := answerTones[it.Answer()]; ok && !it.IsArrival && (it.Outcome == reply.Ready || it.Outcome == reply.Saved) {
		return tone
	}
	return replyTones[it.Outcome]
}

func (p *ReplyPanel) preview() (parts []fyne.CanvasObject) {
	shown, counted := p.plan.Rows(), p.plan.Rows()
	for i := range shown.Items {
		if d, ok := p.dealt[replyKeyOf(&shown.Items[i])]; ok {
			shown.Items[i], counted.Items[i].Outcome = d.Item, reply.Saved
		}
	}
	slices.SortStableFunc(shown.Items, func(a, b reply.Item) int { // the few declines come before the many acceptances
		if a.IsArrival != b.IsArrival { // a guest may need help now
			return map[bool]int{true: -1, false: 1}[a.IsArrival]
		}
		return cmp.Or(slices.Index(replyOrder, a.Outcome)-slices.Index(replyOrder, b.Outcome), cmp.Compare(b.Answer(), a.Answer()))
	})
	p.totals = xwidget.NewText(xwidget.Strong, counted.String())
	parts = append(parts, p.totals)
	for _, problem := range p.plan.Problems()[:min(len(p.plan.Problems()), maxReplyProblems)] {
		parts = append(parts, xwidget.NewBanner(xwidget.BannerError, "", problem))
	}
	if more := len(p.plan.Problems()) - maxReplyProblems; more > 0 {
		parts = append(parts, xwidget.NewText(xwidget.Body, fmt.Sprintf("Other files or rows that could not be read: %d.", more)))
	}
	if p.plan.HidesText() {
		parts = append(parts, xwidget.NewBanner(xwidget.BannerWarning, "", reply.HiddenText))
	}
	together := p.together(shown.Items)
	shown.Items = slices.DeleteFunc(shown.Items, func(it reply.Item) bool { return it.Rank() > 0 })
	var rows []fyne.CanvasObject
	for i := range shown.Items[:min(len(shown.Items), p.limit)] {
		rows = append(rows, p.rowOf(&shown.Items[i]))
	}
	if more := len(shown.Items) - len(rows); more > 0 {
		for _, it := range shown.Items[len(rows):] { // no words are saved out of sight
			if it.Outcome == reply.Ready && it.Excerpt() != "" {
				rows = append(rows, xwidget.NewText(xwidget.Muted, it.Status()+": "+cmp.Or(it.Name, it.Address)+", “"+it.Excerpt()+"”"))
			}
		}
		rows = append(rows, xwidget.Row(0, ui.CompactButton(xwidget.Secondary, fmt.Sprintf("Show more replies (%d left)", more), func() {
			p.limit += repliesAtATime
			p.show()
		})))
	}
	guests := 0
	for guests < min(len(shown.Items), p.limit) && shown.Items[guests].IsArrival {
		guests++
	}
	return append(parts, xwidget.Ruled(slices.Insert(rows, guests, together...)...))
}

// together lists the answers that have other words, plainest first, so that one click saves as many as the lead has read.
func (p *ReplyPanel) together(items []reply.Item) (rows []fyne.CanvasObject) {
	p.ranked = nil
	items = slices.DeleteFunc(slices.Clone(items), func(it reply.Item) bool { return it.Rank() == 0 })
	if len(items) == 0 {
		return nil
	}
	slices.SortStableFunc(items, func(a, b reply.Item) int { return a.Rank() - b.Rank() })
	rows = append(rows, xwidget.NewText(xwidget.Body, "The clearest answers are first. Read the words in bold, and leave out "+
		"any reply that adds a condition. Select “"+saveDown+"” on the last answer that you agree with. "+
		"This also saves the replies that are ready, and any that you tick further down."))
	for i := range items {
		rows = append(rows, p.rankedRow(&items[i], func() {
			for _, it := range items[:i+1] {
				p.ticked[tickKeyOf(&it)] = p.isIncluded(replyKeyOf(&it))
			}
			p.countToSave()
			p.save()
		}))
	}
	return rows
}

const saveDown = "Save down to here"

// rankedSaver is the button that saves a reply and those above it.
type rankedSaver struct {
	key    replyKey
	button *xwidget.Button
}

func (p *ReplyPanel) isIncluded(key replyKey) bool {
	_, decided := p.dealt[key]
	return !decided && !p.leftOut[key]
}

func (p *ReplyPanel) rankedRow(it *reply.Item, save func()) fyne.CanvasObject {
	tag := xwidget.NewTag(look.Warning, "Seems to "+it.Choice())
	if it.SignatureOnly() || it.WithNote() {
		tag = xwidget.NewTag(answerTones[it.Choice()], map[string]string{"accept": "Accepts", "decline": "Declines"}[it.Choice()])
	}
	d, decided := p.dealt[replyKeyOf(it)]
	if decided {
		tag = xwidget.NewTag(look.Neutral, d.status)
	}
	leave := xwidget.NewCheckBox("Leave out", func(on bool) {
		p.leftOut[replyKeyOf(it)] = on
		p.countToSave()
	})
	leave.SetChecked(p.leftOut[replyKeyOf(it)])
	name := xwidget.NewText(xwidget.Strong, cmp.Or(it.Name, it.Address))
	text := xwidget.VBox(2, xwidget.Row(look.Space8, xwidget.Grow(name), tag), xwidget.VBox(2, replyWords(it)...),
		xwidget.NewText(xwidget.Muted, it.Summary+" "+p.reasonOf(it)))
	saver := ui.CompactButton(xwidget.Secondary, saveDown, save)
	p.ranked = append(p.ranked, rankedSaver{replyKeyOf(it), saver})
	return xwidget.VBox(look.Space8, text, xwidget.Flow(look.Space8, p.actions(it, decided, saver, leave)...))
}

// reasonOf replaces advice that has been followed with a line of text, so that the rows below do not move.
func (p *ReplyPanel) reasonOf(it *reply.Item) string {
	if _, decided := p.dealt[replyKeyOf(it)]; decided && it.Outcome == reply.ToDecide {
		return "Your decision about this reply has been recorded."
	}
	return strings.TrimSpace(it.Reason + " " + it.TaskStatus())
}

func replyWords(it *reply.Item) (lines []fyne.CanvasObject) {
	if words := it.Excerpt(); words != "" && words != it.Doubtful() {
		lines = append(lines, xwidget.NewText(xwidget.Body, "They wrote: “"+words+"”"))
	}
	if words := it.Doubtful(); words != "" && it.Outcome == reply.Saved {
		lines = append(lines, xwidget.NewText(xwidget.Body, "Saved with these words: “"+words+"”"))
	} else if words != "" {
		lines = append(lines, xwidget.NewText(xwidget.Strong, "Check these words: “"+words+"”"))
	}
	return lines
}

func (p *ReplyPanel) tickBox(it *reply.Item, label string) *xwidget.CheckBox {
	tick := xwidget.NewCheckBox(label, func(on bool) {
		p.ticked[tickKeyOf(it)] = on
		p.countToSave()
	})
	tick.SetChecked(p.ticked[tickKeyOf(it)])
	return tick
}

// maxReplyProblems limits the banners, since a folder can have the same problem many times.
const maxReplyProblems = 3

func (p *ReplyPanel) rowOf(it *reply.Item) fyne.CanvasObject {
	tag, status := xwidget.NewTag(replyTone(it), it.Status()), p.dealt[replyKeyOf(it)].status
	if status != "" {
		tag = xwidget.NewTag(look.Neutral, status)
	}
	lines := []fyne.CanvasObject{
		xwidget.Row(look.Space8, xwidget.Grow(xwidget.NewText(xwidget.Strong, it.Sender())), tag),
		xwidget.NewText(xwidget.Body, cmp.Or(it.Summary, it.Subject, it.Source)),
	}
	if it.Outcome == reply.ToDecide && it.Request != nil && it.First.IsZero() {
		lines = append(lines, xwidget.NewText(xwidget.Body, it.Request.GuestWords()))
	}
	if it.Outcome == reply.ToDecide {
		lines = append(lines, xwidget.NewText(xwidget.Muted, "Subject: "+it.Subject))
	}
	lines = append(lines, replyWords(it)...)
	if it.Reason != "" {
		lines = append(lines, xwidget.NewText(xwidget.Muted, p.reasonOf(it)))
	}
	if it.Outcome == reply.ToDecide && it.Support != nil {
		return xwidget.VBox(look.Space8, xwidget.VBox(2, lines...), xwidget.Row(0, p.supportButton(it)))
	}
	if it.Outcome != reply.ToDecide || it.About.IsZero() {
		return xwidget.VBox(2, lines...)
	}
	return xwidget.VBox(look.Space8, xwidget.VBox(2, lines...), xwidget.Flow(look.Space8, p.actions(it, status != "")...))
}

func (p *ReplyPanel) actions(it *reply.Item, decided bool, all ...fyne.CanvasObject) []fyne.CanvasObject {
	done := func(status string) func(command.Receipt) {
		return func(command.Receipt) {
			for _, other := range p.plan.Rows().Items { // the answer settles their other emails about this request too
				if other.About == it.About && other.Outcome == reply.ToDecide {
					delete(p.ticked, tickKeyOf(&other))
					p.dealt[replyKeyOf(&other)] = dealtReply{other, status}
				}
			}
			p.show()
		}
	}
	kind := xwidget.Secondary
	if it.Rank() > 0 {
		kind = xwidget.Quiet
	} else if choice := it.Choice(); choice != "" {
		all = append(all, p.tickBox(it, "Tick to "+choice))
	}
	if n := it.Request; n != nil {
		all = append(all,
			ui.CompactButton(kind, "Record as accepted", func() { standing.RecordAccepted(p.desk, n, done("Accepted by email")) }),
			ui.CompactButton(kind, "Record as declined", func() { standing.RecordDeclined(p.desk, n, done("Declined by email")) }))
	}
	if saveAsTask := it.SaveAnyway(); saveAsTask != nil {
		all = append(all, ui.CompactButton(xwidget.Secondary, "Save as a task", func() {
			p.desk.Act(saveAsTask, "", func(command.Receipt) {
				p.dealt[replyKeyOf(it)] = dealtReply{*it, "Saved as a task"}
				p.show()
			})
		}))
	}
	for _, b := range all {
		if b, ok := b.(fyne.Disableable); ok && decided {
			b.Disable()
		}
	}
	return append(all, p.viewButton(it))
}

func (p *ReplyPanel) viewButton(it *reply.Item) fyne.CanvasObject {
	page := ui.ToID(ui.PageWelcome, it.About)
	if it.IsBooking {
		page.Page = ui.PageBooking
	} else if it.IsArrival {
		page.Page = ui.PageArrival
	}
	return ui.CompactButton(xwidget.Quiet, "View details", func() { p.desk.Go(page) })
}
