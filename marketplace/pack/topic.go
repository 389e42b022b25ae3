package pack

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
)

// The pages of a pack.
const (
	pageDay    = "Your first day"
	pageTravel = "Your journey"
	pageWeek   = "Your first week"
	pagePeople = "People who can help"
	pageWrong  = "If something is wrong"
	pageAround = "Your local area"
	pageRoom   = "Your room and your rights"

	pageNone = "For staff only"
)

// Topic is a paragraph that a trust may write.
type Topic struct {
	Key     string // as in words.set; it never changes its meaning
	Page    string
	Heading string
	Hint    string // what to write

	text string // what the pack says while nobody has written it
	rule string // and before it, the key of a text in assets/reference/uk_rules.csv

	atHome      string // replaces text for someone who has no host
	forEveryone string // replaces text on the support page
	caution     string // follows text, in bold
}

const (
	keepARecord = "Write down what happened, when it happened and who saw it. "
	ifHarassed  = keepARecord + "Then tell someone named in this pack, a union or the Freedom to Speak Up guardian."

	renting = "Start looking well before you need to move. Letting agents usually ask for your passport, a right to rent " +
		"share code, proof of income and a reference.\nThey may also ask for a guarantor, who promises to pay the rent if you cannot."
)

// Topics is all of them, in the order of the pack. Those that are not printed in it come last.
var Topics = []Topic{
	{Key: "welcome", Page: pageDay, Heading: "A message from your trust", Hint: "Write a short welcome message of 2 or 3 lines."},
	{Key: notice.OutOfHoursTopic, Page: pageDay, Heading: "Out-of-hours number", Hint: "Enter a phone number that is answered at " +
		"night and at weekends, and say who answers it. Include +44. Packs are incomplete without this number."},
	{Key: topicMailbox, Page: pageDay, Heading: "Your team’s mailbox", Hint: "Enter the email address that arrivals write to " +
		"from the buttons in the web page. Use the mailbox that you import replies from. Enter it in English, for your own trust."},
	{Key: "phone", Page: pageDay, Heading: "Who to call", Hint: "Enter a work phone number to call about delays and other " +
		"questions. Include +44."},

	{
		Key: "packing", Page: pageTravel, Heading: "What to pack", Hint: "Say what clothes to pack for the weather, and " +
			"what else to bring.",
		text: "From October to March it is cold and gets dark early. You will need a warm coat, a hat and gloves. " +
			"It can rain at any time of year, so bring a waterproof jacket and waterproof shoes.\nKeep a coat, your " +
			"documents, any medicines and this pack in your hand luggage. Bring an adapter for UK plug sockets.",
	},
	{
		Key: "meeting", Page: pageTravel, Heading: "Where to meet", Hint: "Describe the meeting point. " +
			"The pack only shows this if a volunteer is meeting the person at the airport.",
		text: "Wait in the arrivals hall, just after customs. Show your driver the address in this pack.",
	},
	{
		Key: "nobody_there", Page: pageTravel, Heading: "If you are delayed or nobody meets you", Hint: "Explain how long to " +
			"wait, which taxi to take and who will pay.",
		text:    "Stay in the terminal and call us. If your phone does not work, use the airport’s Wi-Fi or ask at the information desk.",
		caution: "Do not go with a driver who does not know your name.",
	},
	{Key: "way", Page: pageTravel, Heading: "How to get to your room", Hint: "List the coaches, trains and taxis from each " +
		"airport, and what they cost."},

	{
		Key: "sim", Page: pageWeek, Heading: "Get a UK phone number", Hint: "Say where to get a SIM card.",
		text: "Do this first, because your bank, doctor and manager will ask for your number. " +
			"You can buy a pay-as-you-go SIM card at a supermarket. Your phone must be unlocked, so that it works on any network.",
	},
	{
		Key: "bank", Page: pageWeek, Heading: "Open a bank account", Hint: "List the banks that accept a letter from the " +
			"trust, and say which documents to take.",
		text: "Apply early, because it can take 2 weeks to open an account. Take your passport. " +
			"Ask your recruitment lead for a letter that confirms your job and your address.",
	},
	{Key: "ni_number", Page: pageWeek, Heading: "Apply for a National Insurance number", Hint: "Explain how to apply, and who to give the number to.", rule: "ni_number"},
	{Key: "gp", Page: pageWeek, Heading: "Register with a family doctor (GP)", Hint: "List local GP surgeries that are accepting new patients.", rule: "gp_registration"},
	{Key: "work", Page: pageWeek, Heading: "Your first day at work", Hint: "Say where to go, what time to arrive, what to " +
		"wear and what to bring."},
	{
		Key: "osce", Page: pageWeek, Heading: "If you need to take the OSCE", Hint: "Tell nurses and midwives about " +
			"training, test dates and who pays the fee.",
		rule: "osce", text: "Ask your recruitment lead about training, your test date and who pays the fee.",
	},

	{Key: "people", Page: pagePeople, Heading: "Other people who can help", Hint: "List useful teams and their work phone " +
		"numbers, such as practice education, payroll and chaplaincy."},

	{
		Key: "wrong_room", Page: pageWrong, Heading: "Problems with your room", Hint: "Explain who to tell, and where to " +
			"stay that night if the room is not safe.",
		text: "Tell your recruitment lead. You do not have to speak to your host first, and you can ask for another room.",
	},
	{
		Key: "wrong_work", Page: pageWrong, Heading: "Problems at work", Hint: "Say who they can talk to, as well as their manager.",
		text: "Speak to your manager or your pastoral support contact. " +
			"If someone asks you to do a task that you are not trained for, tell them that you have not had the training.",
	},
	{
		Key: "harassment", Page: pageWrong, Heading: "If you are bullied or harassed", Hint: "Explain how to report " +
			"bullying or harassment, and what happens next.",
		text:   "Nobody has the right to bully or harass you. This applies to colleagues, patients and hosts. " + ifHarassed,
		atHome: "Nobody has the right to bully or harass you. This applies to colleagues and patients. " + ifHarassed,
		forEveryone: "Nobody has the right to bully or harass you. " + keepARecord +
			"Then tell a manager, a union or the Freedom to Speak Up guardian.",
	},
	{
		Key: "guardian", Page: pageWrong, Heading: "Speaking up in confidence", Hint: "List any other ways to speak up. " +
			"Guardians add their own phone numbers and working hours separately.",
		text: "You can contact the guardian through your trust’s switchboard or the staff intranet. " +
			"You do not need anyone’s permission.",
	},
	{
		Key: "visa", Page: pageWrong, Heading: "Speaking up and your visa",
		Hint: "Only add this text if your trust can promise that it is true. " +
			"For example: “Speaking up will not affect your visa or our sponsorship of it.”",
	},

	{
		Key: "local_words", Page: pageAround, Heading: "Words you will hear", Hint: "Explain words that are used locally " +
			"and on the ward. Put each one on a new line.",
		text: "“You all right?” means hello. “Cheers” and “ta” mean thank you.\n“Poorly” means ill. “The loo” is the toilet. “Tea” can mean the evening meal.\n" +
			"On the ward, “obs” are vital signs, a “bleep” is a pager, and “bank” shifts are extra shifts.\nIt is always fine to ask what a word means.",
	},
	{
		Key: "shops", Page: pageAround, Heading: "Shops", Hint: "List local supermarkets, markets and international food shops.",
		text:   "Ask your host or a colleague where you can buy food from your home country. Large shops close early on Sundays.",
		atHome: "Ask a colleague where you can buy food from your home country. Large shops close early on Sundays.",
	},
	{
		Key: "transport", Page: pageAround, Heading: "Getting around", Hint: "Give details of buses to each hospital, " +
			"staff tickets and how to get home after a late shift.",
		text: "In the UK, people drive on the left. Practise your journey to work before your first day. " +
			"Check the time of the last bus before you work a late shift.",
	},
	{Key: "networks", Page: pageAround, Heading: "Staff networks and communities", Hint: "List the groups that staff can " +
		"join, and where and when they meet."},
	{
		Key: "unions", Page: pageAround, Heading: "Unions and professional bodies", Hint: "List the unions and " +
			"professional bodies that staff can join, and how to contact them.",
		text: "You can choose whether to join a union or professional body. " +
			"Ask your manager or a colleague which ones you can join.",
	},
	{
		Key: "worship", Page: pageAround, Heading: "Places of worship", Hint: "List places of worship for all faiths. " +
			"Everyone gets the same list.",
		text: "The hospital’s chaplaincy team can help you find a place of worship for any faith. " +
			"They can also help you find a quiet room at work.",
	},

	{
		Key: topicNextHome, Page: pageRoom, Heading: "Your next home", Hint: "Say where to look, what letting agents ask for " +
			"and whether your trust can be a guarantor.",
		text: renting + " Your recruitment lead can give you a letter about your job and your stay.", forEveryone: renting,
	},

	{Key: "safeguarding", Page: pageNone, Heading: "Safeguarding contact", Hint: "Say in English how to contact your " +
		"safeguarding team. Staff see this when they report an incident. It does not appear in packs."},
	{Key: command.TopicWhenPaid, Page: pageNone, Heading: "When hosts are paid", Hint: "Write one sentence in English, such as " +
		"“We pay each month’s rent on the 26th of the next month.” Hosts see it beside the rent, without any links."},
}

// TopicOf returns the topic with a key.
func TopicOf(key string) (Topic, bool) {
	if i := slices.IndexFunc(Topics, func(t Topic) bool { return t.Key == key }); i >= 0 {
		return Topics[i], true
	}
	return Topic{}, false
}

// isForNumber reports whether a topic is a phone number. Figures in any other text may be times or prices.
func isForNumber(key string) bool { return key == notice.OutOfHoursTopic || key == "phone" }

// Default returns what the pack says while nobody has written the paragraph. It may be empty.
func (t Topic) Default(today core.Date) string { return join(" ", t.advice(today), t.caution) }

func (t Topic) advice(today core.Date) string {
	if t.rule != "" {
		return join(" ", rooms.RuleText(today, t.rule), t.text)
	}
	return t.text
}
