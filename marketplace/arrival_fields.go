package marketplace

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

var guestFieldLabels = map[Field]string{
	FieldGivenName: "Given name", FieldFamilyName: "Family name", FieldName: "Name", FieldPhone: "Phone or other contact", FieldEmail: "Email",
	FieldFlight: "Flight", FieldTerminal: "Terminal", FieldNote: "Note", FieldReference: "Reference", FieldNeeds: "Needs",
	FieldLanguages: "Languages", FieldRoute: "Route", FieldPermission: "Permission to stay in the UK", FieldContactBy: "How to get in touch",
	FieldHelp: "Help wanted", FieldMotives: "Reasons for coming", FieldWorries: "Worries", FieldCompanions: "Who is coming with you",
	FieldMatchBy: "What you would like in a volunteer", FieldLetterText: "Text", fieldTick: "Private step", fieldParty: "People travelling",
	fieldWantsMove: "Asked to move to another room", fieldTaxi: "Taxi firm", fieldTaxiPhone: "Taxi phone number",
	fieldWomensRoom: "You can have a room for women", fieldMetBy: "Who will meet you", fieldMetByPhone: "Number to call at the airport",
	fieldTaxiFare: "Who pays for the taxi", fieldLeavingReason: "Why you left the trust",
	fieldVolunteerWish: "Your wish about a volunteer", fieldMessageWords: "What you wrote in your email", FieldAddress: "Address",
	fieldBuddy: "Named as your buddy", fieldBuddyPhone: "Buddy’s number", fieldMentor: "Named as your mentor", fieldMentorPhone: "Mentor’s number",
}

// Describe returns a sealed field about a newcomer as they would read it. The text is empty for a field that is about
// somebody else or is only technical.
func (f Field) Describe(value string) (label, text string) {
	text = strings.TrimSpace(value)
	switch f {
	case fieldVolunteerPhone, FieldLetterKind, FieldLetterAbout, fieldMessageHost, fieldSentTo:
		text = ""
	case FieldNeeds:
		text = strings.Join(NeedsOf(map[Field]string{f: value}).Labels(), ", ")
	case FieldRoute:
		if route := (ArrivalFacts{}).Unsealed(map[Field]string{f: value}).Route; route != RouteUnknown {
			text = route.Label()
		} else {
			text = ""
		}
		if group := SealedGroup(map[Field]string{f: value}); group != "" {
			text = strings.TrimSpace(text + " (staff group: " + group + ")")
		}
	case FieldHelp:
		text = Answers{Texts: map[Field]string{f: text}}.helpWords()
	case FieldMatchBy:
		text = matchByWords.Replace(text)
	case fieldWantsMove:
		if n, err := strconv.ParseInt(text, 10, 32); err == nil && Date(n).Valid() {
			text = Date(n).Long()
		} else {
			text = "Followed up"
		}
	case fieldTick:
		text = describeTick(text)
	default:
	}
	return cmp.Or(guestFieldLabels[f], "Other detail"), text
}

func describeTick(sealed string) string {
	var t StepTicked
	if _, err := fmt.Sscan(sealed, &t.Step, &t.State, &t.On); err != nil || !t.valid() {
		return sealed
	}
	if m, ok := parseMessageKey(t.Step); ok {
		return describeMessage(m, &t)
	}
	if at, ok := t.unansweredAt(); ok {
		return "Phone call with no answer: " + at.String()
	} else if strings.HasPrefix(t.Step, noAnswerKey) {
		return "A phone call on " + t.On.Long() + " was recorded by mistake"
	}
	if t.Step == leftReasonKey {
		return "Left the trust on " + t.On.Long()
	}
	if label := DayLabel(t.Step); label != "" && t.State != StepOpen {
		return label + ": " + t.On.Long()
	}
	title := strings.Replace(t.Step, stageKey, "Stage of registration, ", 1)
	if i := slices.IndexFunc(builtinSteps(), func(s JourneyStep) bool { return s.Key == t.Step }); i >= 0 {
		title = builtinSteps()[i].Title
	}
	state := [...]string{StepOpen: "reopened on", StepDone: "done on", StepNotNeeded: "marked as not needed on", StepPlanned: "planned for"}
	return title + ": " + state[t.State] + " " + t.On.Long()
}
