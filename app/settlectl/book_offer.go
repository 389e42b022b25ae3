package main

import (
	"errors"
	"io"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/accesslog"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
)

// bookOfferCmd saves the page that shows a guest the room.
type bookOfferCmd struct {
	bookingArg
	Out string `required:"" placeholder:"FILE" type:"path" help:"The file to create. The name must end in .html."`
}

// Run saves it.
func (c *bookOfferCmd) Run(e *env) error {
	if report.FormatOf(c.Out) != "html" {
		return usageError{errors.New("the file name for --out must end in .html")}
	}
	return e.with(func(s *sqlite.Store, _ marketplace.Me) error {
		id, err := e.booking(s, c.Booking)
		if err != nil {
			return err
		}
		phone, err := s.Setting(e.ctx, pack.SettingPhone)
		if err != nil {
			return err
		}
		e.warn(pack.PhoneWarning(phone))
		page, err := pack.RoomPage(e.ctx, s, id, phone, e.time())
		if err != nil {
			return err
		}
		if err := e.exportFile(accesslog.Export{File: accesslog.RoomPage}, c.Out, func(w io.Writer) error { return report.WriteHTML(w, page) }); err != nil {
			return err
		}
		return e.answer(struct {
			Booking string `json:"booking"`
			File    string `json:"file"`
		}{id.String(), c.Out}, func(p *paper) {
			p.f("The page has been saved as %s. Check that the photo and house rules do not reveal the address. "+
				"Only send the page to the guest.\n", line(c.Out))
			p.f("To record their answer, run %s with --agreed or --another-room.\n", words("book choice", short(id)))
		})
	})
}
