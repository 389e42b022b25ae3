package progress

import (
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

// List is one part of the self-assessment.
type List struct {
	Choice
	Items []Item
	Scale string // explains the answers, if their words do not

	codes [3]string // for red, amber and green
}

// Item is one question. Its key is unique among all lists.
type Item struct {
	Choice
	Question string
	Pledge   string // suggested after a red or amber answer

	figures []string // shown beside the answer: keys of steps, measures or survey questions
}

func item(key, label, question, pledge string, figures ...string) Item {
	return Item{Choice{key, label}, question, "We will " + pledge, figures}
}

const colourScale = "Green means yes, amber means partly and red means not yet."

// Lists is the whole self-assessment.
var Lists = []List{
	{Choice: Choice{"questions", "Five questions"}, Scale: colourScale, codes: [3]string{"red", "amber", "green"}, Items: []Item{
		item("data", "Data", "Do you know why your international staff stay or leave?",
			"offer an exit interview to every international colleague who leaves, and review their reasons each quarter.", Leavers),
		item("contact", "Contact before arrival", "Do you keep in touch with people before they arrive?",
			"hold a welcome call and send an arrival pack before each person travels.", "welcome_call", "pack_sent"),
		item("welcome", "Welcome", "Does everyone get a good welcome and practical help to settle in?",
			"confirm a bed and an airport pickup for everyone before they fly.", "bed_confirmed", "pickup_arranged", "induction"),
		item("belonging", "Belonging", "Do your international staff feel that they belong?",
			"offer every new colleague a buddy for their first 12 weeks.", "buddy_named", "harassment", "speak_up"),
		item("growth", "Growth", "Can your international staff develop their careers in your organisation?",
			"offer everyone a career conversation in their first 6 months.", Promoted, "progression"),
	}},
	{Choice: Choice{"checklist", "Retention checklist"}, codes: [3]string{"no", "partly", "yes"}, Items: []Item{
		item("onboarding", "Fair onboarding", "Is your onboarding fair and open?",
			"explain pay, costs and terms in writing before anyone accepts a job.", "pack_sent", "induction"),
		item("discrimination", "Action on discrimination", "Do you act on discrimination, bullying and harassment?",
			"work with our staff networks to agree how to tackle discrimination, and report on our progress.", "discrimination", "harassment", "speak_up"),
		item("managers", "Trained managers", "Are managers trained to support international staff?",
			"train each manager before an international colleague joins their team.", "manager_ready"),
		item("motives", "Reasons for coming", "Do you ask people why they are coming and what they hope to achieve?",
			"ask everyone about their reasons for coming during the welcome call.", "welcome_call"),
		item("development", "Development", "Do international staff have equal access to training and development?",
			"agree a development plan that recognises each person’s experience.", Promoted),
		item("pastoral", "Pastoral support", "Does everyone get pastoral support?",
			"name someone to give pastoral support before each colleague arrives.", "named_pastoral"),
		item("networks", "Networks", "Do you introduce people to staff networks and community groups?",
			"introduce everyone to their cohort and our staff networks before they arrive.", "peers"),
		item("language", "Local expressions", "Do you help people understand local expressions and the language used on wards?",
			"offer a session on local expressions and the language used on wards in each person’s first month.", "dialect"),
		item("careers", "Careers", "Do you support international staff to progress in their careers?",
			"offer a mentor or career coach to every international colleague.", Promoted, "progression"),
	}},
	{Choice: Choice{"doctors", "Doctors’ induction"}, codes: [3]string{"planned", "partly", "in_place"}, Items: []Item{
		item("img_welcome", "Welcome and pastoral care", "Does the induction include a welcome and pastoral care?",
			"give every international doctor a named contact and a peer group.", "img_welcome"),
		item("img_practice", "Professional practice", "Does the induction cover professional practice in the UK?",
			"give every international doctor time to learn about professional practice in the UK.", "img_practice"),
		item("img_records", "IT and patient records", "Does the induction cover IT and patient records?",
			"train every international doctor on our IT systems before their first shift.", "img_records"),
		item("img_language", "Language and communication", "Does the induction cover language and communication?",
			"include language and communication in the doctors’ induction.", "img_language"),
	}},
}

// FindItem returns the item with a key, and its list.
func FindItem(key string) (List, Item, error) {
	var keys []string
	for _, list := range Lists {
		for _, it := range list.Items {
			if strings.EqualFold(it.Key, strings.TrimSpace(key)) {
				return list, it, nil
			}
			keys = append(keys, it.Key)
		}
	}
	return List{}, Item{}, invalid("item", "%.40q is not in the self-assessment. Use one of these: %s.", key, strings.Join(keys, ", "))
}

const noRating = "none"

var ratingWords = map[string]string{
	noRating: "Not answered", "red": "Red", "amber": "Amber", "green": "Green",
	"no": "No", "partly": "Partly", "yes": "Yes", "planned": "Planned", "in_place": "In place",
}

// Code returns the list's code for a rating, as used in commands and JSON.
func (l List) Code(r core.Rating) string {
	if r == 0 || r > core.RatingGreen {
		return noRating
	}
	return l.codes[r-1]
}

// Word returns a rating as people read it.
func (l List) Word(r core.Rating) string { return ratingWords[l.Code(r)] }

var ratingTones = map[core.Rating]report.Tone{
	core.RatingRed: report.Red, core.RatingAmber: report.Amber, core.RatingGreen: report.Green,
}

func (l List) cell(r core.Rating) report.Cell { return report.Rated(l.Word(r), ratingTones[r]) }

// ParseRating reads one of the list's codes. "none" withdraws an answer.
func (l List) ParseRating(text string) (core.Rating, error) {
	for r := range core.RatingGreen + 1 {
		if written.Fold(l.Code(r)) == written.Fold(text) {
			return r, nil
		}
	}
	return 0, invalid("answer", "%.40q is not one of the answers to this question. Enter one of these: %s or none.", text, strings.Join(l.codes[:], ", "))
}
