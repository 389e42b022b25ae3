package staycmd

import (
	"errors"
	"io"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
)

// bookOfferCmd saves the page that shows a guest the room.
type bookOfferCmd struct {
	bookingArg
	Out   string `required:"" placeholder:"FILE" type:"path" help:"The file to create. The name must end in .html."`
	Guest string `placeholder:"GUEST" help:"For a shared room, the name or ID of the guest who the page is for. Default: the first guest."`
}

// Run saves it.
func (c *bookOfferCmd) Run(e *cli.Env) error {
	if report.FormatOf(c.Out) != "html" {
		return cli.UsageError{Err: errors.New("the file name for --out must end in .html")}
	}
	return e.WithID(e.Booking, c.Booking, func(s *sqlite.Store, id core.ID) error {
		phone, err := s.Setting(e.Ctx, command.SettingLeadPhone)
		if err != nil {
			return err
		}
		e.Warn(pack.PhoneWarning(phone))
		guest, err := c.reader(e, s, id)
		if err != nil {
			return err
		}
		page, err := pack.RoomPageFor(e.Ctx, s, id, guest, phone, e.Time())
		if err != nil {
			return err
		}
		if err := showDescription(e, s, id); err != nil {
			return err
		}
		if err := e.ExportFile(accesslog.Export{File: accesslog.RoomPage}, c.Out, func(w io.Writer) error { return report.WriteHTML(w, page) }); err != nil {
			return err
		}
		return e.Answer(struct {
			Booking string `json:"booking"`
			File    string `json:"file"`
		}{id.String(), c.Out}, func(p *cli.Paper) {
			p.Printf("The page has been saved as %s. Check that the photos, description and house rules do not reveal the address. "+
				"Only send the page to the guest.\n", cli.OneLine(c.Out))
			p.Printf("To record their answer, run %s with --agreed or --another-room.\n", cli.ShellLine("book choice", cli.ShortID(id)))
		})
	})
}

// showDescription prints an imported description, for the lead to check.
func showDescription(e *cli.Env, s *sqlite.Store, booking core.ID) error {
	b, err := s.BookingDetail(e.Ctx, booking)
	if err != nil {
		return err
	}
	room, err := s.RoomDetail(e.Ctx, b.Room)
	if err != nil {
		return err
	}
	if warning := pack.DescriptionWarning(&room); warning != "" {
		e.Warn(warning, "“"+room.Description+"”")
		if room.Mine {
			e.Warn("To change it, select “Edit listing” in the Settle app, or import the room again with a new description.")
		}
	}
	return nil
}

func (c *bookOfferCmd) reader(e *cli.Env, s *sqlite.Store, booking core.ID) (core.ID, error) {
	d, err := s.BookingDetail(e.Ctx, booking)
	if err == nil && c.Guest != "" {
		return guestIn(&d, c.Guest)
	}
	if d.People > 1 {
		e.Warn("This page is only for the first guest. Use --guest to save a page for each of the others.")
	}
	return d.Arrival, err
}
