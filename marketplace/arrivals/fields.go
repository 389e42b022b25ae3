package arrivals

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// FieldLabels names the sealed fields about a newcomer.
var FieldLabels = map[core.Field]string{
	core.FieldGivenName: "Given name", core.FieldFamilyName: "Family name", core.FieldName: "Name", core.FieldPhone: "Phone or other contact", core.FieldEmail: "Email",
	core.FieldFlight: "Flight", core.FieldTerminal: "Terminal", core.FieldNote: "Note", core.FieldReference: "Reference", core.FieldNeeds: "Needs",
	core.FieldLanguages: "Languages", core.FieldRoute: "Route", core.FieldPermission: "Permission to stay in the UK", core.FieldContactBy: "How to get in touch",
	core.FieldHelp: "Help wanted", core.FieldMotives: "Reasons for coming", core.FieldWorries: "Worries", core.FieldCompanions: "Who is coming with you",
	core.FieldMatchBy: "What you would like in a volunteer", core.FieldLetterText: "Text", core.FieldTick: "Private step", core.FieldParty: "People travelling",
	core.FieldWantsMove: "Asked to move to another room", core.FieldTaxi: "Taxi firm", core.FieldTaxiPhone: "Taxi phone number",
	core.FieldWomensRoom: "You can have a room for women", core.FieldMetBy: "Who will meet you", core.FieldMetByPhone: "Number to call at the airport",
	core.FieldTaxiFare: "Who pays for the taxi", core.FieldLeavingReason: "Why you left the trust",
	core.FieldVolunteerWish: "Your wish about a volunteer", fieldMessageWords: "What you wrote in your email", core.FieldAddress: "Address",
	guests.FieldPlaceKind: "Type of place", guests.FieldNightPrice: "Price", guests.FieldPlacePayer: "Who pays",
	fieldLeftBecause:       "Type of reason for leaving",
	guests.FieldOwnColumns: "Your lead’s own records",
	core.FieldBuddy:        "Named as your buddy", core.FieldBuddyPhone: "Buddy’s number", core.FieldMentor: "Named as your mentor", core.FieldMentorPhone: "Mentor’s number",
}

// DescribeField returns a sealed field about a newcomer as they would read it. The text is empty for a field that is about
// somebody else or is only technical.
func DescribeField(f core.Field, value string) (label, text string) {
	text = strings.TrimSpace(value)
	switch f {
	case core.FieldVolunteerPhone, core.FieldLetterKind, core.FieldLetterAbout, fieldMessageHost, core.FieldSentTo:
		text = ""
	case core.FieldNeeds:
		text = strings.Join(core.NeedsOf(map[core.Field]string{f: value}).Labels(), ", ")
	case core.FieldRoute:
		if route := (core.ArrivalFacts{}).Unsealed(map[core.Field]string{f: value}).Route; route != core.RouteUnknown {
			text = route.Label()
		} else {
			text = ""
		}
		if group := core.SealedGroup(map[core.Field]string{f: value}); group != "" {
			text = strings.TrimSpace(text + " (staff group: " + group + ")")
		}
	case core.FieldHelp:
		text = guests.Answers{Texts: map[core.Field]string{f: text}}.HelpWords()
	case core.FieldMatchBy:
		text = guests.MatchByWords.Replace(text)
	case core.FieldWantsMove:
		if n, err := strconv.ParseInt(text, 10, 32); err == nil && core.Date(n).Valid() {
			text = core.Date(n).Long()
		} else {
			text = "Followed up"
		}
	case fieldLeftBecause:
		text = LeavingReason(text).Label()
	case guests.FieldPlaceKind:
		text = guests.PlaceKind(text).Label()
	case guests.FieldNightPrice:
		text = guests.PlaceIn(map[core.Field]string{f: value}).Price()
	case guests.FieldOwnColumns:
		text = describeCells(guests.OwnColumnsIn(map[core.Field]string{f: value}))
	case core.FieldTick:
		text = describeTick(text)
	default:
	}
	return cmp.Or(FieldLabels[f], "Other detail"), text
}

func describeTick(sealed string) string {
	var t core.StepTicked
	if _, err := fmt.Sscan(sealed, &t.Step, &t.State, &t.On); err != nil || !t.Valid() {
		return sealed
	}
	if m, ok := parseMessageKey(t.Step); ok {
		return describeMessage(m, &t)
	}
	if at, ok := t.UnansweredAt(); ok {
		return "Phone call with no answer: " + at.String()
	} else if strings.HasPrefix(t.Step, core.NoAnswerKey) {
		return "A phone call on " + t.On.Long() + " was recorded by mistake"
	}
	if t.Step == core.LeftReasonKey {
		return "Left the trust on " + t.On.Long()
	}
	if label := DayLabel(t.Step); label != "" && t.State != core.StepOpen {
		return label + ": " + t.On.Long()
	}
	title := strings.Replace(t.Step, stageKey, "Stage of registration, ", 1)
	if i := slices.IndexFunc(builtinSteps(), func(s JourneyStep) bool { return s.Key == t.Step }); i >= 0 {
		title = builtinSteps()[i].Title
	}
	state := [...]string{core.StepOpen: "reopened on", core.StepDone: "done on", core.StepNotNeeded: "marked as not needed on", core.StepPlanned: "planned for"}
	return title + ": " + state[t.State] + " " + t.On.Long()
}

func describeCells(cells guests.OwnColumns) string {
	var lines []string
	for _, cell := range cells {
		lines = append(lines, cell.Heading+": "+cmp.Or(cell.Text, "(cleared)"))
	}
	return strings.Join(lines, "\n")
}
