package pack

import (
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
)

// speakUp says who the guardians are and how to reach them without Settle.
func (d *document) speakUp() {
	facts := []string{"You can talk to the Freedom to Speak Up guardian in confidence about anything that worries you at work."}
	for _, g := range d.Facts.SpeakUp {
		facts = append(facts, "Your guardian: "+g.Label()+". "+g.Contact()+".")
	}
	if len(d.Facts.SpeakUp) == 0 {
		facts = append(facts, labelled("Your guardian: ", strings.Join(d.Facts.Guardians, ", ")))
	}
	d.topic("guardian", facts...)
	today := d.Journey.Today
	d.say(command.RuleOn("speak_up_rights", today).String() + " " + command.RuleOn("speak_up_advice", today).String())
	d.topic(arrivals.TopicVisa)
}
