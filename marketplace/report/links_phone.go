package report

import (
	"html/template"
	"regexp"
	"strings"
)

// phonePattern finds numbers that can be dialled. A UK number has a known length, so that opening hours after it are
// left out. A number abroad has none, so it must end its phrase.
var phonePattern = regexp.MustCompile(`(\+44 ?(?:\(0\) ?)?[1-9](?:[ -]?\d){9}|\(?\b0[1-9]\d(?:\)?[ -]?\d){8}|\b0800 1111|\b08001111)\b|` +
	`(\+(?:[1-35-9]\d|4[0-35-9]|1 \d)(?:[ ()-]{0,2}\d){7,13})(?:$|[.,;)](?:\s|$)| [(·])|` +
	`(?i:\b(?:call|phone|dial|ring):? )(999|111|101|116 123|116123)(?:$|[^\d ]| \D)`)

// phoneRuns divides plain text into text and phone numbers.
func phoneRuns(s string) (all []run) {
	if !mayHavePhone(s) {
		return []run{{Text: s}}
	}
	done := 0
	for _, at := range phonePattern.FindAllStringSubmatchIndex(s, -1) {
		for at = at[2:]; at[0] < 0; {
			at = at[2:]
		}
		all, done = append(all, run{Text: s[done:at[0]]}, run{s[at[0]:at[1]], telLink(s[at[0]:at[1]])}), at[1]
	}
	return append(all, run{Text: s[done:]})
}

// mayHavePhone spares most text the slow pattern. The shortest numbers have 3 digits.
func mayHavePhone(s string) bool {
	digits := 0
	for _, r := range s {
		if '0' <= r && r <= '9' {
			digits++
		}
	}
	return digits >= 3
}

// telLink adds the country code, which a phone from abroad needs. Freephone numbers only work without it.
func telLink(number string) string {
	digits := strings.NewReplacer("(0)", "", " ", "", "-", "", "(", "", ")", "").Replace(number)
	if digits[0] == '0' && !strings.HasPrefix(digits, "080") {
		digits = "+44" + digits[1:]
	}
	return "tel:" + digits
}

// href marks a phone link as safe, because templates only trust web and email links. It has nothing but digits.
func href(link string) any {
	if strings.HasPrefix(link, "tel:") {
		return template.URL(link)
	}
	return link
}
