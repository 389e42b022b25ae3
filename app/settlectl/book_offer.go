package main

import (
	"errors"
	"io"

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
func (c *bookOfferCmd) Run(e *env) error {
	if report.FormatOf(c.Out) != "html" {
		return usageError{errors.New("the file name for --out must end in .html")}
	}
	return e.withID(e.booking, c.Booking, func(s *sqlite.Store, id core.ID) error {
		phone, err := s.Setting(e.ctx, pack.SettingPhone)
		if err != nil {
			return err
		}
		e.warn(pack.PhoneWarning(phone))
		guest, err := c.reader(e, s, id)
		if err != nil {
			return err
		}
		page, err := pack.RoomPageFor(e.ctx, s, id, guest, phone, e.time())
		if err != nil {
			return err
		}
		if err := showDescription(e, s, id); err != nil {
			return err
		}
		if err := e.exportFile(accesslog.Export{File: accesslog.RoomPage}, c.Out, func(w io.Writer) error { return report.WriteHTML(w, page) }); err != nil {
			return err
		}
		return e.answer(struct {
			Booking string `json:"booking"`
			File    string `json:"file"`
		}{id.String(), c.Out}, func(p *paper) {
			p.f("The page has been saved as %s. Check that the photos, description and house rules do not reveal the address. "+
				"Only send the page to the guest.\n", line(c.Out))
			p.f("To record their answer, run %s with --agreed or --another-room.\n", words("book choice", short(id)))
		})
	})
}

// showDescription prints an imported description, for the lead to check.
func showDescription(e *env, s *sqlite.Store, booking core.ID) error {
	b, err := s.BookingDetail(e.ctx, booking)
	if err != nil {
		return err
	}
	room, err := s.RoomDetail(e.ctx, b.Room)
	if err != nil {
		return err
	}
	if warning := pack.DescriptionWarning(&room); warning != "" {
		e.warn(warning, "“"+room.Description+"”")
		if room.Mine {
			e.warn("To change it, select “Edit listing” in the Settle app, or import the room again with a new description.")
		}
	}
	return nil
}

func (c *bookOfferCmd) reader(e *env, s *sqlite.Store, booking core.ID) (core.ID, error) {
	d, err := s.BookingDetail(e.ctx, booking)
	if err == nil && c.Guest != "" {
		return guestIn(&d, c.Guest)
	}
	if d.People > 1 {
		e.warn("This page is only for the first guest. Use --guest to save a page for each of the others.")
	}
	return d.Arrival, err
}
