package intake_test

import (
	"fmt"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports/intake"
)

const saveAgain = "Save the original list as .xlsx or “CSV UTF-8”"

func savedAs(t *testing.T, in encoding.Encoding, text string) []byte {
	t.Helper()
	file, err := in.NewEncoder().Bytes([]byte(text))
	expect.NoError(t, err)
	return file
}

func listOfNames(names ...string) string {
	return "Name,Landing date\n" + strings.Join(names, ",14/03/2027\n") + ",14/03/2027\n"
}

func TestANameInAnotherCodePageIsRejected(t *testing.T) {
	o := newOffice(t)
	for in, names := range map[encoding.Encoding]string{
		charmap.Macintosh: "José Rizal;Léa Roux;Émile Roy;Maria Peña;Ramón Cruz;Raúl Vega;Zoë Hart;Noël Hart;Siân Rees;Ana Müller;" +
			"Björn Berg;François Roy;Hélène Roy;Benoît Roy;Jérôme Roy;João Silva;Tomás Cruz;Una O’Brien;Søren Dahl;Pär Lund;" +
			"Ana García;Ana Martínez;Ana Rodríguez",
		charmap.Windows1250:   "Tomasz Żak;Łukasz Wąs",
		charmap.Windows1251:   "Олена Коваль",
		charmap.Windows1253:   "Νίκος Παππάς",
		charmap.Windows1256:   "محمد علي",
		charmap.CodePage850:   "José Núñez;Ana González",
		simplifiedchinese.GBK: "王小明;李娜",
		japanese.ShiftJIS:     "山田太郎",
	} {
		for name := range strings.SplitSeq(names, ";") {
			imported, said := o.outcome(t, "arrivals", savedAs(t, in, listOfNames("Ada Osei", name)))
			expect.Equal(t, imported, []string{"Ada+Osei 2027-03-14 12:00"}, name)
			expect.Contains(t, said, saveAgain, name)
		}
	}
}

func TestNamesFromWindowsAreKept(t *testing.T) {
	names := strings.Split("José Núñez;Zoë O’Brien;Siân Rees;Åse Ødegård;Þóra Sigurðardóttir;Dušan Žagar;Miloš Hrštic;Ann Lebœuf;"+
		"Sa’id Isma‘il;Grace Ndung’u;JOÃO SIMÕES;Una Ní hÓgáin;Ann “Annie” Lee;Ann ‘Bel’ Roy;Eve Cole–Hart;Ada\u00a0Osei", ";")
	o, list := newOffice(t), listOfNames(names...)
	want, _ := o.outcome(t, "arrivals", []byte(list))
	expect.Len(t, want, len(names))
	got, said := o.outcome(t, "arrivals", savedAs(t, charmap.Windows1252, list))
	expect.Equal(t, got, want)
	expect.Contains(t, said, "Check the spelling of “José”, “Núñez”, “Zoë”.")
	got, said = o.outcome(t, "arrivals", savedAs(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), list))
	expect.Equal(t, got, want)
	expect.Lacks(t, said, "Check the spelling")
}

func TestADoubtfulNameIsQuotedOrRejectedWithTheOthers(t *testing.T) {
	o := newOffice(t)
	_, said := o.outcome(t, "arrivals", savedAs(t, charmap.Macintosh, listOfNames("Ana Díaz")))
	expect.Contains(t, said, "Check the spelling of “D’az”. If any letters are wrong, save the file as .xlsx or “CSV UTF-8”.")
	imported, said := o.outcome(t, "arrivals", savedAs(t, charmap.Macintosh, listOfNames("Ana Díaz", "José Rizal")))
	expect.Len(t, imported, 0)
	expect.Contains(t, said, "2 rows (for example, line 2): The name “Ana D’az” may be wrong")
}

func TestHostsVolunteersAndManagersAreNotGarbledEither(t *testing.T) {
	o := newOffice(t)
	for kind, list := range map[string]string{
		"rooms":    "Host name,Host email,Postcode,Weekly rent\n%s,zoe@example.org,GU2,90\n",
		"offers":   "Name,Kind\n%s,Buddy\n",
		"arrivals": "Name,Landing date,Manager\nAda Osei,14/03/2027,%s\n",
	} {
		imported, said := o.outcome(t, kind, savedAs(t, charmap.Macintosh, fmt.Sprintf(list, "Zoë Müller")))
		expect.Len(t, imported, 0, kind)
		expect.Contains(t, said, saveAgain, kind)
	}
}

func TestAGarbledNameIsKeptOutOfTheDirectory(t *testing.T) {
	o, file := newOffice(t), savedAs(t, charmap.Macintosh, "Name,Category\nCafé Welcome,Service\nOak Surgery,Service\n")
	table, err := intake.ReadList("list.csv", file, "", intake.DirectoryColumns)
	expect.NoError(t, err)
	p, err := intake.PlanDirectory(t.Context(), o.store, table, nil, o.answers)
	expect.NoError(t, err)
	expect.Len(t, p.Commands, 1)
	expect.Contains(t, p.Rejected[0].Reason, saveAgain)
}
