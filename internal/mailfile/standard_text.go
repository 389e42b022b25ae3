package mailfile

import (
	"regexp"
	"strings"
)

// Spaced compiles a pattern in which a space also matches a line break.
func Spaced(pattern string) *regexp.Regexp {
	return regexp.MustCompile(`(?im)` + strings.ReplaceAll(pattern, " ", `\s+`))
}

var (
	// Banner is what a mail system adds above an email from outside.
	Banner = Spaced(`((caution|warning|external)\W{1,3})?this (message|e-?mail) (originated|came|was sent) from outside (of )?` +
		`(nhsmail|nhs\.net( connect)?|[^.]{1,60})\.( (please )?do not (click|open)[^.]{1,150}\.)?|` +
		`\[?you don.t often get email from \S+ learn why this is important(\s*(at )?<?https:\S+)?\s*\]?`)
	// Disclaimer is what it adds below.
	Disclaimer = Spaced(`^[\s*]*(this message may contain confidential|(disclaimer:\s*)?this e-?mail,? (and any (attachments|files)|is confidential))`)
	// AppFooter is what a mail program adds.
	AppFooter = Spaced(`^\s*(sent from my \w+( \w+)?( (smart)?phone)?|(get|sent from) (outlook|mail|yahoo mail|gmail) (for|on) \w+|` +
		`yahoo mail: search, organi[sz]e, conquer)\.?\s*(<\S+>)?\s*$`)
)

const (
	sites = `trust|hospital|centre|road|street`
	jobs  = `nurse|sister|matron|midwife|doctor|consultant|registrar|manager|lead|director|officer|` +
		`assistant|administrator|secretary|coordinator|practitioner|porter|chaplain|\w+(ist|ician|grapher)`
)

var (
	// Site matches the name of a workplace.
	Site = regexp.MustCompile(`(?i)\b(` + sites + `)\W*$`)
	// WorkDetail matches a phone number, a postcode, or a word that job titles and workplaces have.
	WorkDetail = regexp.MustCompile(`(?i)\d{3} ?\d{3}|\b[a-z]{1,2}\d[a-z\d]? \d[a-z]{2}\b|` +
		`\b(nhs|ward|unit|department|team|services?|ext|extension|bleep|` + sites + `|` + jobs + `)\b`)
)
