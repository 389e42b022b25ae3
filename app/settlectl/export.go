package main

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/accesslog"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/visibility"
	"settle.example/settle/marketplace/written"
)

// exportCmd writes what another system can import.
type exportCmd struct {
	Folder string `arg:"" type:"path" help:"A new or empty folder to save the files in. Settle creates rooms.csv, unavailable.csv, arrivals.csv, offers.csv and, if needed, directory.csv."`
	Close  bool   `help:"Pause the exported rooms and offers and close the exported arrivals, so that nothing is booked twice."`
}

// sheet is a table to be imported elsewhere.
type sheet struct {
	name string
	rows [][]string

	people []string // whose details it contains; may repeat
}

func (s *sheet) add(cells ...string) { s.rows = append(s.rows, cells) }

// Run writes them.
func (c *exportCmd) Run(e *env) error {
	return e.with(func(s *sqlite.Store, _ marketplace.Me) error {
		if err := emptyFolder(c.Folder); err != nil {
			return err
		}
		var after []marketplace.Command
		var sheets []*sheet
		for _, read := range []func(*env, *sqlite.Store) ([]*sheet, []marketplace.Command, error){exportRooms, exportArrivals, exportOffers, exportDirectory} {
			more, closing, err := read(e, s)
			if err != nil {
				return err
			}
			sheets, after = append(sheets, more...), append(after, closing...)
		}
		out := struct {
			Folder string         `json:"folder"`
			Rows   map[string]int `json:"rows"`
			Closed int            `json:"closed"`
		}{Folder: c.Folder, Rows: map[string]int{}}
		var people []string
		for _, table := range sheets {
			people = append(people, table.people...)
		}
		slices.Sort(people)
		if err := accesslog.Of(accesslog.Records, len(slices.Compact(people))).Record(e.ctx, s); err != nil {
			return err
		}
		for _, table := range sheets {
			out.Rows[strings.TrimSuffix(table.name, ".csv")] = len(table.rows) - 1
			if err := table.write(c.Folder); err != nil {
				return marketplace.Errorf(marketplace.Unavailable, "The file %s could not be saved because %s. "+
					"Free up some space, or choose another folder.", table.name, writeFailure(err))
			}
		}
		if c.Close && len(after) > 0 {
			if _, err := s.Do(e.ctx, marketplace.Batch{Commands: after}); err != nil {
				return err
			}
			out.Closed = len(after)
		}
		return e.answer(out, func(p *paper) {
			p.f("%s now contains the %s, %s and %s that you have access to.\n", line(c.Folder), plural.Count(out.Rows["rooms"], "room", "rooms"), plural.Count(out.Rows["arrivals"], "arrival", "arrivals"), plural.Count(out.Rows["offers"], "offer", "offers"))
			p.f("In the other system, run settlectl import rooms rooms.csv --unavailable unavailable.csv. " +
				"Then run settlectl import arrivals and settlectl import offers. " +
				"You will need to invite people to the other system. Completed steps and encrypted answers have not been " +
				"exported. The files contain names and addresses, so delete them when you have imported them.\n")
			if out.Rows["directory"] > 0 {
				p.f("To copy the directory, use settlectl import directory directory.csv.\n")
			}
			if !c.Close && len(after) > 0 {
				p.f("Bookings can still be made in this system. To prevent double bookings, run settlectl export again " +
					"with --close.\n")
			}
		})
	})
}

// emptyFolder makes the folder, or makes sure that nothing in it is written over.
func emptyFolder(path string) error {
	entries, err := os.ReadDir(path)
	if len(entries) > 0 {
		return marketplace.Errorf(marketplace.Refused, "%s already contains files. Choose a new folder.", line(path))
	}
	if err == nil {
		return nil
	}
	if err := os.Mkdir(path, 0o700); err != nil {
		return marketplace.Errorf(marketplace.Invalid, "The folder %s cannot be created because %s. Choose another folder.", line(path), writeFailure(err))
	}
	return nil
}

// write saves the table as CSV that opens in a spreadsheet and imports again unchanged.
func (s *sheet) write(folder string) (err error) {
	f, err := os.OpenFile(filepath.Join(folder, s.name), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	out := written.NewCSV(f, written.CSVForm{Mark: true})
	for _, row := range s.rows {
		out.Text(row)
	}
	return errors.Join(out.Close(), f.Sync())
}

var exportedFeatures = []struct {
	name    string
	feature marketplace.Features
}{
	{"lock", marketplace.Lock},
	{"wifi", marketplace.Wifi},
	{"kitchen", marketplace.Kitchen},
	{"desk", marketplace.Desk},
	{"washer", marketplace.Washer},
	{"parking", marketplace.Parking},
	{"linen", marketplace.Linen},
	{"step_free", marketplace.StepFree},
}

func exportRooms(e *env, s *sqlite.Store) ([]*sheet, []marketplace.Command, error) {
	rows, err := pages(0, 0, func(limit, offset int) ([]marketplace.RoomRow, error) {
		return s.Rooms(e.ctx, marketplace.RoomFilter{Limit: limit, Offset: offset})
	})
	if err != nil {
		return nil, nil, err
	}
	rooms, taken := &sheet{name: "rooms.csv"}, &sheet{name: "unavailable.csv"}
	head := []string{"ref", "title", "host_org", "outcode", "lat", "lon", "rental_area", "rent_week", "supply", "beds", "bathroom", "max_guests", "min_nights", "max_nights", "description", "house_rules"}
	for _, f := range exportedFeatures {
		head = append(head, f.name)
	}
	rooms.add(append(head, "pets_in_home", "rent_includes", "address", "email", "phone", "smoking_in_home", "women_only")...)
	taken.add("ref", "from", "to")
	var after []marketplace.Command
	today := marketplace.DateOf(e.time())
	for _, r := range rows {
		d, err := s.RoomDetail(e.ctx, r.Room)
		if err != nil {
			return nil, nil, err
		}
		if !d.Mine || d.State == marketplace.RoomRetired {
			continue
		}
		if d.State == marketplace.RoomLive {
			after = append(after, marketplace.MoveRoom{Room: r.Room, To: marketplace.RoomPaused})
		}
		if d.Clearance.Stopped || d.State == marketplace.RoomSuspended { // the other system would offer it
			e.say("“%s” has not been exported because it is not available. Ask a coordinator.", line(d.Title))
			continue
		}
		ref, f := r.Room.String(), d.Facts
		row := []string{
			ref, d.Title, f.HostOrg, f.Outcode, degrees(f.Cell.Lat), degrees(f.Cell.Lon), f.Area, pounds(d.Week), f.Supply.String(), known(f.Bed != marketplace.BedUnknown, f.Bed.String()), known(f.Bathroom != marketplace.BathroomUnknown, f.Bathroom.String()),
			strconv.Itoa(max(f.Guests, 1)), orNothing(f.MinNights), orNothing(f.MaxNights), d.Description, d.Rules,
		}
		for _, feature := range exportedFeatures {
			row = append(row, yesNo(f.Features.Has(feature.feature)))
		}
		row = append(row, known(f.Features.Has(marketplace.NoPets), "no")) // a listing cannot tell "yes" from no answer
		rooms.add(append(row, strings.Join(f.Included.Names(), "; "), d.Address,
			cmp.Or(d.Email, d.OwnerDetails.Email), cmp.Or(d.Phone, d.OwnerDetails.Phone),
			known(f.Features.Has(marketplace.NoSmoking), "no"), yesNo(f.Features.Has(marketplace.WomenOnly)))...)
		if f.Supply == marketplace.SupplyHome {
			rooms.people = append(rooms.people, cmp.Or(f.Host, d.OwnerDetails.Person, f.Home, r.Room).String())
		}
		for _, b := range d.Busy {
			if b.To > today {
				taken.add(ref, b.From.String(), b.To.String())
			}
		}
	}
	return []*sheet{rooms, taken}, after, nil
}

func degrees(hundredths int32) string {
	return strconv.FormatFloat(float64(hundredths)/100, 'f', 2, 64)
}

func pounds(p marketplace.Pence) string { return plural.PlainPounds(int64(p)) }

func orNothing(n int) string {
	if n == 0 {
		return ""
	}
	return strconv.Itoa(n)
}

func known(is bool, text string) string {
	if is {
		return text
	}
	return ""
}

func yesNo(is bool) string {
	if is {
		return "yes"
	}
	return "no"
}

// exportArrivals omits arrivals who have a bed, because their stay is completed in this system.
func exportArrivals(e *env, s *sqlite.Store) ([]*sheet, []marketplace.Command, error) {
	rows, err := pages(0, 0, func(limit, offset int) ([]marketplace.ArrivalRow, error) {
		return s.Arrivals(e.ctx, marketplace.ArrivalFilter{WithoutBed: true, From: marketplace.DateOf(e.time()), Limit: limit, Offset: offset})
	})
	if err != nil {
		return nil, nil, err
	}
	ref, err := e.reference()
	if err != nil {
		return nil, nil, err
	}
	groups := map[string]string{}
	for _, g := range ref.StaffGroups() {
		groups[g.Code] = g.Label
	}
	table := &sheet{name: "arrivals.csv"}
	table.add("ref", "given_name", "family_name", "profession", "trust_ods", "work_site", "arrival_airport", "arrival_local", "nights_wanted", "need", "budget_week", "email", "phone", "flight", "note", "terminal",
		"lead", "lead_contact", "pastoral", "pastoral_contact", "manager", "manager_contact", "supervisor", "supervisor_contact", "first_day", "buddy",
		"taxi", "taxi_phone", "volunteer_wish")
	var after []marketplace.Command
	for _, r := range rows {
		d, err := s.ArrivalDetail(e.ctx, r.Arrival)
		if err != nil {
			return nil, nil, err
		}
		if d.Given == "" && d.Family == "" {
			continue // another trust's, whose names are sealed
		}
		budget := ""
		if d.Budget > 0 {
			budget = pounds(d.Budget)
		}
		j, err := s.Journey(e.ctx, r.Arrival)
		if err != nil {
			return nil, nil, err
		}
		lands := d.At.Date().String()
		if !marketplace.MayLackTime(d.At) {
			lands += d.At.Time().In(marketplace.London).Format("T15:04")
		}
		row := []string{
			r.Arrival.String(), d.Given, d.Family, groups[d.Group], d.Org, d.Site, d.Airport, lands,
			orNothing(d.Nights), strings.Join(d.Needs.Labels(), ", "), budget, d.Email, d.Phone, d.Flight, d.Note, d.Terminal,
		}
		for _, m := range j.Team {
			row = append(row, known(j.Begun && !m.Gone, m.Name), known(!m.Gone, m.Contact))
		}
		table.add(append(row, dateText(j.Days[marketplace.DayStart]), known(j.Answers.Buddy != marketplace.WishUnsaid, j.Answers.Buddy.String()),
			d.Personal.Taxi, d.Personal.TaxiPhone, d.Personal.Wish)...)
		table.people = append(table.people, r.Arrival.String())
		after = append(after, marketplace.CloseArrival{Arrival: r.Arrival, Reason: marketplace.ReasonPlansChanged})
	}
	return []*sheet{table}, after, nil
}

func exportOffers(e *env, s *sqlite.Store) ([]*sheet, []marketplace.Command, error) {
	me, err := s.Me(e.ctx)
	if err != nil {
		return nil, nil, err
	}
	onlyOwn := !visibility.Listings.OpenTo(me.Roles)
	rows, err := pages(0, 0, func(limit, offset int) ([]marketplace.OfferRow, error) {
		return s.Offers(e.ctx, marketplace.OfferFilter{Mine: onlyOwn, Limit: limit, Offset: offset})
	})
	if err != nil {
		return nil, nil, err
	}
	table := &sheet{name: "offers.csv"}
	table.add("ref", "volunteer", "trust_ods", "kind", "days", "from", "until", "capacity", "languages", "title", "note")
	var after []marketplace.Command
	for _, r := range rows {
		if r.State == marketplace.OfferClosed {
			continue
		}
		var days []string
		for day := range 7 {
			if r.Facts.Days&(1<<day) != 0 {
				days = append(days, time.Weekday((day+1)%7).String())
			}
		}
		table.add(r.Offer.String(), r.Volunteer, r.Facts.Org, r.Facts.Kind.String(), strings.Join(days, ", "), dateText(r.Facts.From), dateText(r.Facts.Until),
			strconv.Itoa(r.Facts.Capacity), strings.Join(r.Facts.Languages, ", "), r.Title, r.Note)
		table.people = append(table.people, cmp.Or(r.Facts.Volunteer, r.Offer).String())
		if r.Mine && r.State == marketplace.OfferOpen {
			after = append(after, marketplace.MoveOffer{Offer: r.Offer, To: marketplace.OfferPaused})
		}
	}
	return []*sheet{table}, after, nil
}

func dateText(d marketplace.Date) string {
	if d.IsZero() {
		return ""
	}
	return d.String()
}
