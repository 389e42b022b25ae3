package admincmd

import (
	"context"
	"io"
	"io/fs"
	"path/filepath"
	"testing"
	"time"

	qrcode "github.com/skip2/go-qrcode"

	"settle.example/settle/app/replication/folder"
	"settle.example/settle/app/savefile"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// TestACodeFitsAQRCodeOfModerateDensity: 57 dots wide, which a telephone reads from a screen.
func TestACodeFitsAQRCodeOfModerateDensity(t *testing.T) {
	device, err := identity.New()
	if err != nil {
		t.Fatal(err)
	}
	node, until := oplog.DeviceID{1}, time.Date(2026, time.November, 24, 9, 0, 0, 0, time.UTC)
	code, err := identity.Invitation{
		System: oplog.Hash{1}, Subject: oplog.ID{1}, Inviter: device.ID(), Seq: 1 << 20, OneUse: identity.NewOneUseKey(), Until: until,
		Addresses: []identity.Address{{HostPort: "settle-node.trust.invented.example:7946", Device: node}},
	}.Code()
	if err != nil {
		t.Fatal(err)
	}
	q, err := qrcode.New(code, qrcode.Medium)
	if err != nil {
		t.Fatal(err)
	}
	if q.VersionNumber > 10 {
		t.Errorf("%d letters make a QR code of version %d", len(code), q.VersionNumber)
	}
}

func TestInviteSaysWhyTheFileWasNotSaved(t *testing.T) {
	tooLarge := savefile.Write(t.Context(), filepath.Join(t.TempDir(), "hana.txt"), "The invitation", func(io.Writer) error { return folder.ErrTooLarge })
	for err, want := range map[error]string{
		tooLarge:         "The invitation could not be saved. " + core.Sentence(folder.ErrTooLarge),
		context.Canceled: "The file hana.txt could not be saved because the command was stopped.",
		fs.ErrPermission: "The file hana.txt could not be saved because you do not have permission to save there.",
		io.ErrShortWrite: "The file hana.txt could not be saved because the disk is full or cannot be written to.",
	} {
		expect.Equal(t, whyUnsaved("hana.txt", err), want)
	}
}
