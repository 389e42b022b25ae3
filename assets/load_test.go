package assets_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
)

// folder makes a folder of files from name and content pairs.
func folder(pairs ...string) fstest.MapFS {
	dir := fstest.MapFS{}
	for i := 0; i+1 < len(pairs); i += 2 {
		dir[pairs[i]] = &fstest.MapFile{Data: []byte(pairs[i+1])}
	}
	return dir
}

const (
	siteHead = "code,name,operator,postcode,lat,lon,source\n"
	orgHead  = "code,name,type,valid_from,valid_to,successors,hq_postcode,source\n"
	rentHead = "area,effective_from,estimated_average_week_pence,source\n"
)

// manyOrganisations makes an organisations file of n rows.
func manyOrganisations(n int) string {
	var b strings.Builder
	b.WriteString(orgHead)
	for i := range n {
		fmt.Fprintf(&b, "A%d,a,ICB,,,,,x\n", i)
	}
	return b.String()
}

func TestLoadReplacesWhatTheFolderBringsAndKeepsTheRest(t *testing.T) {
	r, err := assets.Load(folder(
		"Sites.csv", "\ufeff# Made up for a test.\r\n"+strings.ReplaceAll(siteHead, "\n", "\r\n")+
			"X0001,\"Château Infirmary, north\",X00,ls1 3ex,53.80,-1.55,made up\r\n,,,,,,\r\n",
		"rental_areas.csv", rentHead+"Leeds,2026-04-01,10000,our own survey\n",
		"rooms.csv", "this file is not ours to read",
	))
	if err != nil {
		t.Fatal(err)
	}
	got := r.Sites()
	expect.Len(t, got, 1)
	expect.Equal(t, got[0].Postcode, "LS1 3EX")
	expect.Equal(t, got[0].Name, "Château Infirmary, north")
	if got := r.Notes("sites.csv"); len(got) != 1 || got[0] != "Made up for a test." {
		t.Errorf("notes %q", got)
	}
	places := r.FindPlace("chateau")
	expect.Len(t, places, 1)
	expect.Equal(t, places[0].Code, "X0001")
	a, ok := r.AreaRent("leeds", day("2026-12-01"))
	expect.Equal(t, ok, true)
	expect.Equal(t, a.AverageWeekPence, 10000)
	expect.Equal(t, a.Estimated(), false)
	if _, ok := r.AreaRent("Guildford", day("2026-12-01")); ok {
		t.Error("the built-in rents stand beside the folder's own")
	}
	if g, ok := r.AreaOf("GU2"); ok {
		t.Errorf("GU2 is guessed to lie in %s, which has no rent", g.Area)
	}
	if len(r.Organisations()) != 277 || len(r.Languages()) != 110 {
		t.Error("what the folder lacks is not built in")
	}
}

func TestLoadFollowsASuccessionThroughSeveralSteps(t *testing.T) {
	r, err := assets.Load(folder("organisations.csv", orgHead+
		"A1,One,ICB,,2020-03-31,B1=0.25;C1=0.75,,x\nB1,Two,ICB,2020-04-01,2022-03-31,D1,,x\n"+
		"C1,Three,ICB,2020-04-01,2022-03-31,D1,,x\nD1,Four,ICB,2022-04-01,,,,x\nE1,Gone,ICB,,2020-03-31,,,x\n"))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ code, day, want string }{
		{"A1", "2021-01-01", "[{B1 0.25} {C1 0.75}]"},
		{"A1", "2023-01-01", "[{D1 1}]"},
		{"E1", "2023-01-01", "[]"},
	} {
		if got := fmt.Sprint(r.Successors(c.code, day(c.day))); got != c.want {
			t.Errorf("%s on %s: %s, want %s", c.code, c.day, got, c.want)
		}
	}
}

func TestLoadSaysWhatIsWrong(t *testing.T) {
	for _, c := range []struct {
		name string
		dir  fstest.MapFS
		want string // one of the lines of the error
	}{
		{
			"nothing to read", folder("notes.txt", "hello"),
			"Reference folder: The folder does not contain any reference files. Use one of these file names: organisations.csv, sites.csv, airports.csv, outcodes.csv, rental_areas.csv, outcode_area.csv.",
		},
		{
			"empty file", folder("sites.csv", ""),
			"sites.csv: The file has no headings. The first line must contain these headings: code,name,operator,postcode,lat,lon,source.",
		},
		{
			"heading alone", folder("sites.csv", siteHead),
			"sites.csv: The file has headings but no rows. Add some rows or remove the file.",
		},
		{
			"missing column", folder("airports.csv", "iata,name,lat\nLBA,Leeds,53.8\n"),
			"airports.csv, line 1, column lon: This column is missing. Add its heading to the first line. The columns for this file are iata,name,lat,lon.",
		},
		{
			"semicolons", folder("airports.csv", "# x\niata;name;lat;lon\n"),
			"airports.csv, line 2: The file uses semicolons or tabs between columns. Save it with commas instead.",
		},
		{
			"column twice", folder("airports.csv", "iata,name,lat,lon,Name\nLBA,a,53,-1,b\n"),
			"airports.csv, line 1, column name: This heading appears twice. Remove one of the columns.",
		},
		{
			"Latin-1", folder("sites.csv", siteHead+"X1,Ch\xe2teau,,LS1 3EX,53.8,-1.5,x\n"),
			"sites.csv, line 2: The file is not UTF-8 text. Save it from your spreadsheet as \"CSV UTF-8\".",
		},
		{
			"a comma too many", folder("airports.csv", "iata,name,lat,lon\nLBA,Leeds, Bradford,53,-1\n"),
			"airports.csv, line 2: This line has 5 columns, but there are 4 headings. Put quotation marks around any text that contains a comma.",
		},
		{
			"open quote", folder("airports.csv", "# a\n# b\niata,name,lat,lon\nLBA,\"Leeds,53,-1\n"),
			"airports.csv, line 4: A quotation mark is missing or in the wrong place. Correct it so that Settle can read the rest of the file.",
		},
		{
			"swapped position", folder("airports.csv", "iata,name,lat,lon\nLBA,Leeds,-1.6,53.8\n"),
			"airports.csv, line 2, column lat: \"-1.6\" is not valid. Enter a number from 49 to 61.",
		},
		{
			"not a number", folder("airports.csv", "iata,name,lat,lon\nLBA,Leeds,NaN,-1\n"),
			"airports.csv, line 2, column lat: \"NaN\" is not valid. Enter a number from 49 to 61.",
		},
		{
			"code twice", folder("airports.csv", "iata,name,lat,lon\nLBA,a,53,-1\nlba,b,53,-1\n"),
			"airports.csv, line 3, column iata: \"LBA\" is also on an earlier line. Remove one of the lines.",
		},
		{
			"airport code", folder("airports.csv", "iata,name,lat,lon\nLEEDS,a,53,-1\n"),
			"airports.csv, line 2, column iata: \"LEEDS\" is not an airport code. Enter a 3-letter code, like LHR.",
		},
		{
			"postcode", folder("sites.csv", siteHead+"X1,a,,Leeds,53.8,-1.5,x\n"),
			"sites.csv, line 2, column postcode: \"Leeds\" is not a postcode. Enter a full postcode, like GU2 7XX.",
		},
		{
			"blank name", folder("sites.csv", siteHead+"X1, ,,LS1 3EX,53.8,-1.5,x\n"),
			"sites.csv, line 2, column name: This cell is empty. Enter a value.",
		},
		{
			"control character", folder("sites.csv", siteHead+"X1,\"a\nb\",,LS1 3EX,53.8,-1.5,x\n"),
			"sites.csv, line 2, column name: The text contains a line break or another control character. Remove that character.",
		},
		{
			"British date", folder("organisations.csv", orgHead+"A1,a,ICB,31/03/2026,,,,x\n"),
			"organisations.csv, line 2, column valid_from: \"31/03/2026\" is not a valid date. Enter a date like 2026-12-07.",
		},
		{
			"ends before it begins", folder("organisations.csv", orgHead+"A1,a,ICB,2026-04-01,2026-03-31,,,x\n"),
			"organisations.csv, line 2, column valid_to: This date is before valid_from. Swap or correct the dates.",
		},
		{
			"shares", folder("organisations.csv", orgHead+"A1,a,ICB,,2026-03-31,B=0.5;C=0.4,,x\n"),
			"organisations.csv, line 2, column successors: The shares do not add up to 1. Enter a share for every successor, or leave all the shares out.",
		},
		{
			"a circle", folder("organisations.csv", orgHead+"A1,a,ICB,,2020-03-31,B1,,x\nB1,b,ICB,,2020-03-31,A1,,x\n"),
			"organisations.csv, line 3, column successors: An organisation is listed as its own successor, directly or through other organisations. Remove the successor that is wrong.",
		},
		{
			"an heir of the living", folder("organisations.csv", orgHead+"A1,a,ICB,,,B1,,x\n"),
			"organisations.csv, line 2, column valid_to: This cell is empty, but the organisation has successors. Enter the last day that the organisation existed.",
		},
		{
			"outcode", folder("outcodes.csv", "outcode,lat,lon,town\nLS1 3EX,53,-1,Leeds\n"),
			"outcodes.csv, line 2, column outcode: \"LS1 3EX\" is not valid. Enter the first part of a postcode, like GU2.",
		},
		{
			"a rent in pounds", folder("rental_areas.csv", rentHead+"Leeds,2026-04-01,100.50,x\n"),
			"rental_areas.csv, line 2, column estimated_average_week_pence: \"100.50\" is not valid. Enter a whole number from 1 to 1000000.",
		},
		{
			"a rent without a day", folder("rental_areas.csv", rentHead+"Leeds,,10050,x\n"),
			"rental_areas.csv, line 2, column effective_from: This cell is empty. Enter the date the rate starts, like 2026-04-01.",
		},
		{
			"an average that its factors contradict",
			folder("rental_areas.csv", "area,effective_from,lha_week_pence,percentile,factor,estimated_average_week_pence,source\nLeeds,2026-04-01,10000,30,1.1,12000,x\n"),
			"rental_areas.csv, line 2, column estimated_average_week_pence: The value is 12000, but lha_week_pence multiplied by factor is 11000. Correct one of these figures.",
		},
		{
			"an area without a rent", folder("outcode_area.csv", "outcode,area,basis\nLS1,Atlantis,name\n"),
			"outcode_area.csv, line 2, column area: \"Atlantis\" is not listed in rental_areas.csv. Add the area to that file or correct the name.",
		},
		{
			"too large", folder("sites.csv", siteHead+strings.Repeat("x", 16<<20)),
			"sites.csv: The file is larger than 16 MiB. Remove the rows you do not need.",
		},
		{
			"too many rows", folder("organisations.csv", manyOrganisations(200_001)),
			"organisations.csv, line 200002: The file has more than 200,000 rows. Remove the rows you do not need.",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := assets.Load(c.dir)
			if err == nil {
				t.Fatal("no error")
			}
			var p *assets.Problems
			if !errors.As(err, &p) {
				t.Fatalf("the error is a %T", err)
			}
			if len(p.List) > 20 {
				t.Errorf("%d problems are named, want at most 20", len(p.List))
			}
			for line := range strings.Lines(err.Error()) {
				if strings.TrimSpace(line) == c.want {
					return
				}
			}
			t.Errorf("got\n%s\nwant the line\n%s", err, c.want)
		})
	}
}

func TestLoadCountsProblemsBeyondTwenty(t *testing.T) {
	_, err := assets.Load(folder("airports.csv", "iata,name,lat,lon\n"+strings.Repeat("LBA,,53,-1\n", 30)))
	if err == nil || !strings.HasSuffix(err.Error(), "\nOther problems not shown: 39.") {
		t.Errorf("got %v, want 20 problems and 39 more", err)
	}
}

func TestNotesThatASpreadsheetQuotedAreStillNotes(t *testing.T) {
	r, err := assets.Load(folder("airports.csv", "\"# Our airports, checked\",,,\n\niata,name,lat,lon,checked_by\nLBA,Leeds,53.8,-1.6,me\n"))
	if err != nil {
		t.Fatal(err)
	}
	if got := r.Notes("airports.csv"); len(got) != 1 || !strings.HasPrefix(got[0], "Our airports, checked") {
		t.Errorf("notes %q", got)
	}
	a, ok := r.Airport("lba")
	expect.Equal(t, ok, true)
	expect.Equal(t, a.Name, "Leeds")
}

func FuzzLoad(f *testing.F) {
	f.Add(0, []byte(orgHead+"A1,a,ICB,,2026-03-31,B=0.5;C=0.5,GU2 7XX,x\n"))
	f.Add(1, []byte("\ufeff# note\n"+siteHead+"X1,\"a, b\",,LS1 3EX,53.8,-1.5,x\n"))
	f.Add(2, []byte("iata,name,lat,lon\nLBA,Leeds,53.8,-1.6\n"))
	f.Add(3, []byte("outcode,lat,lon,town\nLS1,53.8,-1.5,Leeds\n"))
	f.Add(4, []byte(rentHead+"Leeds,2026-04-01,10000,x\n"))
	f.Add(5, []byte("outcode,area,basis\nLS1,Walton,nearest\n"))
	names := []string{"organisations.csv", "sites.csv", "airports.csv", "outcodes.csv", "rental_areas.csv", "outcode_area.csv"}
	f.Fuzz(func(t *testing.T, file int, data []byte) {
		if file < 0 || file >= len(names) {
			return
		}
		r, err := assets.Load(fstest.MapFS{names[file]: &fstest.MapFile{Data: data}})
		if (r == nil) == (err == nil) {
			t.Fatalf("reference %v and error %v", r != nil, err)
		}
		if err != nil {
			if strings.Contains(err.Error(), "%!") {
				t.Fatalf("a badly formatted message: %s", err)
			}
			return
		}
		for _, o := range r.Organisations() {
			r.Successors(o.Code, day("2199-01-01"))
		}
		for _, s := range r.Sites() {
			if _, ok := r.SiteByPostcode(s.Postcode); !ok {
				t.Fatalf("site %q cannot be found by its postcode", s.Code)
			}
			r.FindPlace(s.Name)
		}
	})
}
