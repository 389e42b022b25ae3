package savefile_test

import (
	"io"
	"mime"
	"mime/quotedprintable"
	"net/mail"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"settle.example/settle/app/savefile"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

func draft(booking byte) notice.Draft {
	return notice.Draft{
		Who: "../Zoë O’Field", To: "zoe+rooms@example.org", Subject: "Your guest’s flight",
		Body: "Hello,\n\n£95 </textarea> " + strings.Repeat("and more ", 300) + "Ada",
		Sent: bookings.RecordNotices{{Key: core.NoticeKey{About: core.ID{booking}}}},
	}
}

func saved(t *testing.T, d notice.Draft, name string) string {
	t.Helper()
	folder := filepath.Join(t.TempDir(), "new")
	expect.NoError(t, savefile.WriteDrafts(t.Context(), folder, []notice.Draft{d}))
	content, err := os.ReadFile(filepath.Join(folder, name))
	expect.NoError(t, err)
	return string(content)
}

func TestAFileIsTheWholeEmailUnsent(t *testing.T) {
	d := draft(1)
	email, err := mail.ReadMessage(strings.NewReader(saved(t, d, savefile.DraftName(d))))
	expect.NoError(t, err)
	subject, err := new(mime.WordDecoder).DecodeHeader(email.Header.Get("Subject"))
	expect.NoError(t, err)
	body, err := io.ReadAll(quotedprintable.NewReader(email.Body))
	expect.NoError(t, err)
	expect.Equal(t, []string{email.Header.Get("X-Unsent"), email.Header.Get("To"), subject}, []string{"1", d.To, d.Subject})
	expect.Equal(t, strings.ReplaceAll(string(body), "\r\n", "\n"), d.Body+"\n")
	expect.Lacks(t, savefile.DraftName(d), "/")
}

func TestThePageKeepsTheTextOutOfItsLinks(t *testing.T) {
	page := saved(t, draft(1), "all-emails.html")
	expect.Contains(t, page, `flight&amp;to=zoe%2Brooms%40example.org"`)
	expect.Equal(t, strings.Count(page, "Ada"), 1)
	expect.Equal(t, strings.Count(page, "</textarea>"), 1)
}

func TestOnlyWhatWasSavedCanBeMarkedAsSent(t *testing.T) {
	folder, all := t.TempDir(), []notice.Draft{draft(1), draft(2), draft(3), draft(4)}
	expect.NoError(t, savefile.WriteDrafts(t.Context(), folder, all))
	expect.NoError(t, os.Remove(filepath.Join(folder, savefile.DraftName(all[1]))))
	all[2].Sent[0].Key.Cause++ // the flight has changed again
	all[3].To = "corrected@example.org"
	expect.Equal(t, savefile.RecordDraftsSent(savefile.DraftsIn(folder, all)), all[0].Sent)
	expect.Equal(t, core.CodeOf(savefile.WriteDrafts(t.Context(), folder, all)), core.Invalid, "old drafts could be sent by mistake")
}
