package pack

import (
	"slices"

	"settle.example/settle/marketplace"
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
)

// Topic is a paragraph that a trust may write.
type Topic struct {
	Key     string // as in words.set; it never changes its meaning
	Page    string
	Heading string
	Hint    string // what to write

	text string // what the pack says while nobody has written it
	rule string // and before it, the key of a text in assets/reference/uk_rules.csv
}

// Topics is all of them, in the order of the pack.
var Topics = []Topic{
	{Key: "welcome", Page: pageDay, Heading: "A message from your trust", Hint: "A short welcome message of 2 or 3 lines."},
	{Key: "phone", Page: pageDay, Heading: "Who to call", Hint: "A work number that is answered at night and at weekends. Include +44."},

	{
		Key: "packing", Page: pageTravel, Heading: "What to pack", Hint: "Clothes for the weather, and anything else to bring.",
		text: "From October to March it is cold and gets dark early. You will need a warm coat, a hat and gloves. " +
			"It can rain at any time of year, so bring a waterproof jacket and shoes.\n" +
			"Keep a coat, your documents, any medicines and this pack in your hand luggage. Bring an adapter for UK plug sockets.",
	},
	{
		Key: "meeting", Page: pageTravel, Heading: "Where to meet", Hint: "The meeting point. This is only shown if a " +
			"volunteer is meeting the arrival.",
		text: "Wait in the arrivals hall, just after customs.",
	},
	{
		Key: "nobody_there", Page: pageTravel, Heading: "If you are delayed, or nobody is there", Hint: "How long to wait, which taxi to take and who pays.",
		text: "Stay in the terminal and call us. If your phone does not work, use the airport’s Wi-Fi or ask at the information desk. Do not go with a driver who does not know your name.",
	},
	{Key: "way", Page: pageTravel, Heading: "How to get to your room", Hint: "Coaches, trains and taxis from each airport, and what they cost."},

	{
		Key: "sim", Page: pageWeek, Heading: "Get a UK phone number", Hint: "Where to get a SIM card.",
		text: "Do this first, because your bank, doctor and manager will ask for your number. You can buy a pay-as-you-go SIM card at a supermarket. Your phone must be unlocked.",
	},
	{
		Key: "bank", Page: pageWeek, Heading: "Open a bank account", Hint: "Which banks accept the trust’s letter, and what to take.",
		text: "Start early, because it can take 2 weeks. Take your passport. Ask your recruitment lead for a letter that confirms your job and your address.",
	},
	{Key: "ni_number", Page: pageWeek, Heading: "Apply for a National Insurance number", Hint: "How to apply, and who to give the number to.", rule: "ni_number"},
	{Key: "gp", Page: pageWeek, Heading: "Register with a family doctor (GP)", Hint: "Local surgeries that accept new patients.", rule: "gp_registration"},
	{Key: "work", Page: pageWeek, Heading: "Your first day at work", Hint: "Where to go and at what time, what to wear and what to bring."},
	{
		Key: "osce", Page: pageWeek, Heading: "If you need to take the OSCE", Hint: "For nurses and midwives: training, test dates and who pays.",
		rule: "osce", text: "Ask your recruitment lead about training, your test date and who pays the fee.",
	},

	{Key: "people", Page: pagePeople, Heading: "Other people who can help", Hint: "Teams and their work numbers, such as practice education, payroll and chaplaincy."},

	{
		Key: "wrong_room", Page: pageWrong, Heading: "Problems with your room", Hint: "Who to tell, and where to sleep tonight if it is not safe.",
		text: "Tell your recruitment lead. You do not have to speak to your host first, and you can ask for another room. If you do not feel safe, leave and call us.",
	},
	{
		Key: "wrong_work", Page: pageWrong, Heading: "Problems at work", Hint: "Who to tell, as well as the manager.",
		text: "Speak to your manager or your pastoral support contact. If you are asked to do something that you have not been trained to do, tell the person who asked you.",
	},
	{
		Key: "harassment", Page: pageWrong, Heading: "If you are bullied or harassed", Hint: "How to report it, and what happens next.",
		text: "You do not have to accept this from anyone, including a colleague, a patient or a host. Write down what happened, when it happened and who saw it. " +
			"Then tell one of the people named in this pack, a union or the Freedom to Speak Up guardian.",
	},
	{
		Key: "guardian", Page: pageWrong, Heading: "Speaking up in confidence", Hint: "Other ways to speak up. Guardians enter their own phone number and hours.",
		text: "You can contact the guardian through your switchboard or the staff intranet. You do not need anyone’s permission.",
	},
	{
		Key: "visa", Page: pageWrong, Heading: "Speaking up and your visa",
		Hint: "Only your trust can make this promise. For example: “Speaking up will not affect your visa or our sponsorship of it.”",
	},

	{
		Key: "local_words", Page: pageAround, Heading: "Words you will hear", Hint: "Words that are used locally and on the ward, one on each line.",
		text: "“You all right?” means hello. “Cheers” and “ta” mean thank you.\n“Poorly” means ill. “The loo” is the toilet. “Tea” can mean the evening meal.\n" +
			"On the ward, “obs” are vital signs, a “bleep” is a pager, and “bank” shifts are extra shifts.\nIt is always fine to ask what a word means.",
	},
	{
		Key: "shops", Page: pageAround, Heading: "Shops", Hint: "Supermarkets, markets and international food shops.",
		text: "Ask your host or a colleague where you can buy food from your home country. Large shops close early on Sundays.",
	},
	{
		Key: "transport", Page: pageAround, Heading: "Getting around", Hint: "Buses to each hospital, staff tickets and how to get home after a late shift.",
		text: "Traffic drives on the left. Practise your journey to work before your first day. Check the time of the last bus before you work a late shift.",
	},
	{Key: "networks", Page: pageAround, Heading: "Staff networks and communities", Hint: "Which groups meet, where and when."},
	{
		Key: "unions", Page: pageAround, Heading: "Unions and professional bodies", Hint: "Which ones staff can join, and how to contact them.",
		text: "It is your choice whether to join one. Ask your manager or a colleague which ones you can join.",
	},
	{
		Key: "worship", Page: pageAround, Heading: "Places of worship", Hint: "One list for everyone, covering all faiths.",
		text: "The hospital’s chaplaincy can help you find a place of worship for any faith, and a quiet room at work.",
	},
}

// TopicOf returns the topic with a key.
func TopicOf(key string) (Topic, bool) {
	if i := slices.IndexFunc(Topics, func(t Topic) bool { return t.Key == key }); i >= 0 {
		return Topics[i], true
	}
	return Topic{}, false
}

// Default returns what the pack says while nobody has written the paragraph. It may be empty.
func (t Topic) Default(today marketplace.Date) string {
	if t.rule != "" {
		return join(" ", ruleText(today, t.rule), t.text)
	}
	return t.text
}
