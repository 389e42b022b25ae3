package pack

import (
	"slices"
	"strings"

	"settle.example/settle/internal/email"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/signup"
)

// supportDocument arranges the guide's sections and the directory for a [SupportPage].
type supportDocument struct {
	document
	page *SupportPage
}

func (d *supportDocument) compose() {
	d.askForVolunteer()
	d.someoneToTalkTo()
	d.fold("Counselling and wellbeing", "More people you can talk to")
	d.listContacts(directory.Wellbeing, directory.Coaching)
	d.fold("Finding somewhere to live", "Affordable rooms, renting, guarantors")
	d.askAboutRooms()
	d.topic(topicNextHome)
	d.listContacts(directory.Landlord)
	d.fold("Events and staff networks", "Groups, communities, unions")
	d.topic("networks")
	d.listContacts(directory.Event, directory.Network, directory.Community)
	d.topicAndContacts("unions", directory.Union)
	d.fold("Local services and places of worship", "Advice, helplines, faith")
	d.listContacts(directory.Service)
	d.topicAndContacts("worship", directory.Worship)
	d.fold("If you are bullied or harassed", "Who to tell, speaking up")
	d.topicText("harassment")
	d.speakUp()
	d.offerHelp()
}

// topicAndContacts gives one heading to a topic and the category that has the same name.
func (d *supportDocument) topicAndContacts(key string, category directory.Category) {
	before := len(d.sections)
	d.listContacts(category)
	if len(d.sections) == before {
		d.heading = category.Label()
	}
	d.topicText(key)
}

func (d *supportDocument) askForVolunteer() {
	if len(d.page.offered) == 0 {
		return
	}
	var names []string
	var buttons []report.Button
	for _, link := range d.page.offered {
		kind, _ := link.Topic.Help()
		name := strings.ToLower(kind.Label())
		names = append(names, name)
		buttons = append(buttons, report.Button{Text: "Ask for a " + name, Mailto: email.MailtoLink(d.page.Mailbox, link.Subject, link.Prompts)})
	}
	d.card("A "+plural.Or(names), report.Green)
	d.say("These are colleagues who give their time for free.")
	d.contactTeam(buttons...)
}

// contactTeam gives the team's phone number instead of the buttons if there is no mailbox.
func (d *supportDocument) contactTeam(buttons ...report.Button) {
	if d.page.Mailbox == "" {
		d.say("Call your recruitment team to find out more.")
		d.topicText("phone")
		return
	}
	d.add(report.Section{Buttons: buttons}, "Each button starts an email to "+d.page.Mailbox+". "+
		"Several people may read it, so do not include anything private.")
}

// askAboutRooms starts an email that is only for a person to read, because booking a room for a settled colleague would
// spend the trust's money.
func (d *supportDocument) askAboutRooms() {
	d.heading = "Rooms with colleagues"
	d.say("Colleagues sometimes let a spare room at an affordable rent. Your recruitment team can tell you if one is available to you.")
	if d.page.Mailbox == "" {
		d.say("Call the team to ask about a room.")
		d.topicText("phone")
		return
	}
	const subject, prompts = "A question about somewhere to live", "Where I work: \nWhen I need to move: \n"
	d.contactTeam(report.Button{Text: "Ask about a room", Mailto: email.MailtoLink(d.page.Mailbox, subject, prompts)})
}

// someoneToTalkTo puts one number on the first screen: the trust's own service, or else Samaritans.
func (d *supportDocument) someoneToTalkTo() {
	i := slices.IndexFunc(d.contacts, func(it directory.Item) bool {
		return it.Category == directory.Wellbeing && it.Phone != "" && (it.Source == "" || it.ID == directory.NationalID("samaritans"))
	})
	if i < 0 {
		return
	}
	it := d.contacts[i]
	d.card("Someone to talk to, in confidence", "")
	d.add(report.Section{Calls: callTo(it.Name, it.Phone)}, it.Description, it.When())
}

func (d *supportDocument) offerHelp() {
	d.fold("Offer a room or help yourself", "Be a host, mentor or buddy")
	d.say("You could let a spare room to a new colleague, or give some of your time. You choose which requests to accept.")
	to, trust := d.page.Mailbox, d.page.Trust
	d.contactTeam(
		report.Button{Text: "Offer a room", Mailto: signup.BlankRoom(to, trust).Link().String()},
		report.Button{Text: "Offer to be a mentor", Mailto: signup.BlankHelp(to, trust, core.OfferMentor).Link().String()},
		report.Button{Text: "Offer to be a buddy", Mailto: signup.BlankHelp(to, trust, core.OfferBuddy).Link().String()})
	if to != "" {
		d.heading = "Who can see your offer"
		d.say(signup.Privacy)
	}
}
