package callsheet

import (
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// supportButton takes a request from the support page to its next step.
func (p *ReplyPanel) supportButton(it *reply.Item) fyne.CanvasObject {
	request := *it.Support
	if request.Person.IsZero() {
		return ui.CompactButton(xwidget.Secondary, "Add as a colleague", func() { p.addColleague(*it) })
	}
	return ui.CompactButton(xwidget.Secondary, "Find a "+strings.ToLower(request.Kind.Label()), func() {
		if p.saver.Visible() { // leaving the page would lose them
			p.desk.Toast("Save the replies first, then find a volunteer.", nil)
			return
		}
		p.desk.Act(request, "", func(command.Receipt) { p.findVolunteer(request) })
	})
}

func (p *ReplyPanel) addColleague(it reply.Item) {
	request := *it.Support
	form := forms.Colleague{Record: request.Details, Body: it.Summary}
	if words := it.Excerpt(); words != "" {
		form.Body += " They wrote: “" + words + "”"
	}
	form.Body += " " + waiting.AnswerThem
	form.Command = func(details arrivals.RecordColleague) command.Command {
		request.Details = details
		return request
	}
	form.Done = func(r command.Receipt) {
		request.Person = r.Subjects[0]
		it.Support = &request
		p.dealt[replyKeyOf(&it)] = dealtReply{it, "Added as a colleague"}
		p.show()
		if len(p.mail.Messages) == 1 { // otherwise the lead has more to read here first
			p.findVolunteer(request)
		}
	}
	form.Open(p.desk)
}

func (p *ReplyPanel) findVolunteer(r reply.SupportRequest) {
	p.desk.Go(ui.FindVolunteer(match.Need{Arrival: r.Person, Kind: r.Kind}))
}
