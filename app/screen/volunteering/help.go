package volunteering

import (
	"strings"

	"settle.example/settle/app/ui"
)

// Help implements [ui.Helper].
func (s *screen) Help() []ui.HelpSection {
	everyone := []ui.HelpSection{
		{Heading: "Offering help", Body: "Choose how you would like to help, and where and when. " +
			"You can limit how many people you help at a time and add the dates when you are away. " +
			"If an offer is not used or confirmed for 90 days, other volunteers are asked first."},
		{Heading: "Requests for your help", Body: "Each request shows the deadline for your answer. " +
			"You do not need to give a reason if you decline. The person’s name, flight and contact details are encrypted. " +
			"Only you, their recruitment leads and the coordinators can read them."},
		{Heading: "Airport pickups", Body: "People on the same flight are shown together. " +
			"Select “Show separately” to accept or decline each person’s request. " +
			"Add your phone number so that it appears in their arrival pack. Afterwards, record whether the pickup took place."},
		{Heading: "Keeping in touch", Body: "A buddy gets in touch once a week for 12 weeks. " +
			"Settle records when and how you were in touch, but never what you talked about. " +
			"If someone wants a different room, select “More”, then “Request a room move”. " +
			"Their recruitment lead will see the request, but their host will not."},
		{Heading: "If you need to stop", Body: "You can select “Stop helping” at any time, and Settle will look for another " +
			"volunteer. You do not need to give a reason. If mentoring is no longer needed, select “More”, then “Mark as finished”."},
		{Heading: "If something is wrong", Body: "If anyone is in immediate danger, call 999. Otherwise, select “Report " +
			"a problem”. Nobody can see a report that is about them. " +
			"For help that has ended, open the offer and select “View details”."},
	}
	return ui.HelpFor(s.desk, everyone, []ui.HelpSection{
		{Heading: "For recruitment leads", Body: "The Requests page lists unanswered and accepted requests. " +
			"To record anything else for a volunteer who does not use Settle, open their request or " +
			"offer. Then select “Act on their behalf”."},
	})
}

// lower begins a label in the middle of a sentence: "airport pickup", but "GP registration".
func lower(label string) string {
	if len(label) > 1 && label[1] >= 'A' && label[1] <= 'Z' {
		return label
	}
	return strings.ToLower(label[:1]) + label[1:]
}
