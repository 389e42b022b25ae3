package assets_test

import (
	"errors"
	"strings"
	"testing"
	"testing/fstest"

	"settle.example/settle/assets"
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

func TestLoadSaysWhatIsWrong(t *testing.T) {
	for _, c := range []struct {
		name string
		dir  fstest.MapFS
		want string // one of the lines of the error
	}{
		{
			"empty file", folder("sites.csv", ""),
			"sites.csv: The file has no headings. The first line must contain these headings: code,name,operator,postcode,lat,lon,source.",
		},
		{
			"heading alone", folder("sites.csv", siteHead),
			"sites.csv: The file has headings but no rows. Add some rows.",
		},
		{
			"missing column", folder("airports.csv", "iata,name,lat\nLBA,Leeds,53.8\n"),
			"airports.csv, line 1, column lon: This column is missing. Add its heading to the first line. The columns for this file are iata,name,lat,lon.",
		},
		{
			"column twice", folder("airports.csv", "iata,name,lat,lon,Name\nLBA,a,53,-1,b\n"),
			"airports.csv, line 1, column name: This heading appears twice. Remove one of the columns.",
		},
		{
			"Latin-1", folder("sites.csv", siteHead+"X1,Ch\xe2teau,,LS1 3EX,53.8,-1.5,x\n"),
			"sites.csv: The file cannot be read as UTF-8 text.",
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

func FuzzLoad(f *testing.F) {
	f.Add(0, []byte(orgHead+"A1,a,ICB,,2026-03-31,B=0.5;C=0.5,GU2 7XX,x\n"))
	f.Add(1, []byte("# note\n"+siteHead+"X1,\"a, b\",,LS1 3EX,53.8,-1.5,x\n"))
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
			r.BoardOf(o.Code)
		}
		for _, s := range r.Sites() {
			if len(r.SitesAt(s.Postcode)) == 0 {
				t.Fatalf("site %q cannot be found by its postcode", s.Code)
			}
			r.FindPlace(s.Name)
		}
	})
}
