package savefile

import (
	"bytes"
	"cmp"
	"context"
	"time"

	"settle.example/settle/internal/email"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
)

// AgreementSource is the store.
type AgreementSource interface {
	payment.StaySource
	accesslog.Recorder
	Me(ctx context.Context) (command.Me, error)
	BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error)
	RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error)
}

// DraftsWithAgreements returns the drafts for some notices, and the lodger agreements to [WriteDrafts] with them. It adds each agreement to the access log.
func DraftsWithAgreements(ctx context.Context, from AgreementSource, all []notice.Notice, now time.Time) (_ []notice.Draft, agreements []Attachment, _ error) {
	sheet, at := notice.CallSheet(all), core.InstantOf(now)
	for i := range sheet {
		n, suits := sheet[i].WithAgreement()
		if !suits || len(notice.Drafts(sheet[i:i+1], at)) == 0 {
			continue
		}
		file, err := readAgreement(ctx, from, n.ID, now)
		if code := core.CodeOf(err); err != nil && code != core.NotAllowed && code != core.NotFound {
			return nil, nil, err
		}
		if file != nil {
			sheet[i], agreements = n, append(agreements, Attach(n.Draft(at), *file))
		}
	}
	return notice.Drafts(sheet, at), agreements, nil
}

// readAgreement returns nil unless the user manages the booking and can read its guests' names.
func readAgreement(ctx context.Context, from AgreementSource, booking core.ID, now time.Time) (*email.Attachment, error) {
	b, err := from.BookingDetail(ctx, booking)
	if err != nil || b.Side == core.SideNone || len(b.Names) == 0 {
		return nil, err
	}
	me, meErr := from.Me(ctx)
	room, roomErr := from.RoomDetail(ctx, b.Room)
	pay, payErr := payment.ReadStay(ctx, from, &b)
	if err := cmp.Or(meErr, roomErr, payErr); err != nil {
		return nil, err
	}
	page := report.Agreement(&b, &room, pay.ForAgreement(), me.System, now).MadeBy(me)
	file, write := email.Attachment{Name: "agreement.pdf", MediaType: "application/pdf"}, report.WritePDF
	if report.PDFWarning(page) != "" {
		file, write = email.Attachment{Name: "agreement.html", MediaType: "text/html; charset=utf-8"}, report.WriteHTML
	}
	var content bytes.Buffer
	if err := write(&content, page); err != nil {
		return nil, err
	}
	if err := accesslog.OfAgreement(&b.Fold.Facts).Record(ctx, from); err != nil {
		return nil, err
	}
	file.Content = content.Bytes()
	return &file, nil
}
