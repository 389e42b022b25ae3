package volunteers

import (
	"regexp"

	"settle.example/settle/internal/written"
)

// broadTopic is sensitive only as the subject of help. Elsewhere it may be a specialty or a name.
const broadTopic = `((mental |sexual )?health|cancer|disability|pregnancy|alcohol|drugs?|therapy|faith|religion|religious|spiritual|trans)`

var (
	sensitiveTopic = regexp.MustCompile(`well ?being|psychological|counsell?(ing|or)|confidential|` +
		`\b(lgb\w*|gay|lesbian|bisexual|transgender|queer|sexuality|sexual orientation|gender identity|bereave\w+|grief|` +
		`hiv|menopause|depression|abuse|domestic violence|debts?|addictions?|gambling|chaplain\w*|prayer groups?|asylum)\b|` +
		`\b` + broadTopic + ` (support|advice|help|group|problem|issue|condition|first aid)|(^|\b(my|her|his|their|help with) )` + broadTopic + `$`)
	specialistJob = regexp.MustCompile(`\b(health|cancer|disability|therapy|hiv|bereavement|addictions?) (nurs|midwi|support worker)`)
)

// IsConfidentialHelp reports whether an offer's title or a wish describes sensitive help, such as with health, sexuality
// or debt. Every full computer can see a pairing, so such help belongs in the directory.
func IsConfidentialHelp(title string) bool {
	return sensitiveTopic.MatchString(specialistJob.ReplaceAllString(written.Fold(title), ""))
}
