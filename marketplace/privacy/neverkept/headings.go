package neverkept

import (
	"strings"
	"unicode"

	"settle.example/settle/internal/written"
)

const (
	// aboutNeeds is what a room must allow for, which a lead may record.
	aboutNeeds = "need,needs,requirement,requirements,allergy,allergies,diet,dietary"
	aboutWork  = "trust,board,employer,organisation,organization,hospital,site,staffing,specialty,speciality,grade,role,job,profession"
)

// headingRules give the words that mark a column, anywhere in its heading, and the words that make them harmless.
var headingRules = []struct {
	detail        Detail
	words, unless phrases
}{
	{Bank, "bank", "bank holiday,bank holidays,bank staff,bank nurse,bank shift,bank shifts"},
	{Bank, "banking,building society,sort code,sort codes,sortcode,iban,swift,bic,bacs,card no,card number,debit card,credit card", ""},
	{Bank, "account,accounts,acct,a c,acc no,acc num,acc number,accno,ac no,ac number", "email,mail,nhsmail,whatsapp"},
	{Visa, "visa,visas,evisa,cos,sponsorship,brp,residence permit,share code,sharecode,immigration,ukvi,right to work,leave to remain", ""},
	{Passport, "passport,passports,ppt,travel document,national id", ""},
	{Insurance, "national insurance,nat ins,ni,n i,nino", ""},
	{Birth, "birth,birthdate,birthday,birthplace,dateofbirth,born,dob,d o b", ""},
	{Nationality, "nationality,nationalities,citizenship,citizen", ""},
	{Criminal, "dbs,crb,pvg,criminal,conviction,convictions,police", ""},
	{Health, "medical condition,medical conditions,health condition,health conditions,medical history,diagnosis,medication,medications," +
		"illness,illnesses,pregnant,pregnancy,vaccine,vaccination,vaccinations,immunisation,immunisations,nhs no,nhs number,oh,tb,hiv", ""},
	{Health, "health,medical", aboutNeeds + "," + aboutWork},
	{Religion, "religion", ""},
	{Religion, "religious,faith", aboutNeeds},
	{Ethnicity, "ethnic,ethnicity,race", ""},
}

// Under returns the detail that a column with this heading holds, if it is one that is never kept.
func Under(heading string) Detail {
	words := wordsOf(withSpaces(heading))
	if isJourney(words) {
		return ""
	}
	for _, rule := range headingRules {
		isDocument := rule.detail == Passport || rule.detail == Visa
		if isDocument && isNameOnDocument(words) {
			continue
		}
		if rule.words.in(words) && !rule.unless.in(words) {
			return rule.detail
		}
	}
	return ""
}

// isJourney is true of "Minutes to Bank Street Health Centre", which only names a place.
func isJourney(words string) bool {
	return phrases("minutes to,mins to,time to,journey to,travel to,commute to,distance to").in(words)
}

// isNameOnDocument is true of "Passport name" and "Surname as on visa", which only say how to spell a name.
func isNameOnDocument(words string) bool {
	const names, more phrases = "name,names,surname,forename,forenames", "no,number,details,type,sponsor,expiry"
	return names.in(words) && !more.in(words)
}

// withSpaces separates the words of "PassportNo", but not the letters of "DoB" or "CoS".
func withSpaces(heading string) string {
	var spaced strings.Builder
	letters := []rune(heading)
	for i, letter := range letters {
		endsWord := i > 1 && unicode.IsLower(letters[i-1]) && unicode.IsLower(letters[i-2])
		startsWord := i > 0 && i+1 < len(letters) && unicode.IsLower(letters[i+1])
		if unicode.IsUpper(letter) && (endsWord || startsWord) {
			spaced.WriteByte(' ')
		}
		spaced.WriteRune(letter)
	}
	return spaced.String()
}

// phrases is a list of folded phrases, with commas between them.
type phrases string

// in reports whether the result of [wordsOf] has any of the phrases.
func (p phrases) in(words string) bool {
	for phrase := range strings.SplitSeq(string(p), ",") {
		if phrase != "" && strings.Contains(words, phrase) && strings.Contains(words, " "+phrase+" ") {
			return true
		}
	}
	return false
}

// wordsOf returns a text's folded words without its numbers, with a space on each side of every word.
func wordsOf(text string) string {
	words := strings.FieldsFunc(written.Fold(text), func(r rune) bool { return r == ' ' || unicode.IsDigit(r) })
	return " " + strings.Join(words, " ") + " "
}
