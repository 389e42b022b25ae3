package settings

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/export"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/query"
)

// Machine is what the page asks of this computer.
type Machine interface {
	Backups
	Desktop
	RecoveryFile
	// Folder returns where the data is.
	Folder() string
	// State reads the disk; it is called in the background.
	State() (State, error)
	// SetPassphrase locks this computer's key with a passphrase; an empty one takes it off.
	SetPassphrase(ctx context.Context, passphrase string) error
	// Renew switches this computer to a new key.
	Renew(ctx context.Context) error
	// Backup copies everything into one file while Settle runs.
	Backup(ctx context.Context, file string, progress func(done, total int)) error
	// Check goes through every chain, signature and fold. The sentences say what is damaged; none means all is well.
	Check(ctx context.Context, progress func(done, total int)) (entries int, damaged []string, err error)
	// Version is Settle's.
	Version() string
}

// State describes the data folder.
type State struct {
	Size     int64 // what the data takes up, in bytes
	Recovery computer.RecoveryFile
	Key      KeyKept

	KeepPassphrase bool // it cannot be removed, because the password store does not last
}

// Data is what the page reads of the marketplace.
type Data interface {
	held.MemberSource
	export.Store
}

type screen struct {
	desk    ui.Desk
	data    Data
	machine Machine

	state, audit, locking        ui.Latest
	sizeText, auditText, keyText *xwidget.Text
	warning, keyActs, result     *fyne.Container
	backups                      *backupCard // nil if they are not offered
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
)

// New makes the page.
func New(desk ui.Desk, data Data, m Machine, r ui.Route) ui.Screen {
	if r.Get("view") == ui.Safekeeping().Get("view") && !desk.Me().Removed {
		return &safekeeping{desk: desk, machine: m, settingUp: r.Get("then") == "scheme"}
	}
	return &screen{desk: desk, data: data, machine: m}
}

// Content builds the page.
func (s *screen) Content() fyne.CanvasObject {
	s.sizeText, s.auditText = xwidget.NewText(xwidget.Body, ""), xwidget.NewText(xwidget.Body, "")
	s.result = xwidget.VBox(look.Space8)
	backup := xwidget.NewIconButton(xwidget.Primary, look.IconDownload, "Back up now", s.backup)
	backup.Hidden = s.desk.Me().Removed
	header := xwidget.NewPageHeader("This computer", "Your data, backups, notifications and appearance", backup)
	s.warning = xwidget.VBox(0)
	s.warning.Hide()
	// The appearance comes first, for those who cannot read the rest yet.
	content := xwidget.VBox(look.PageGap, s.warning, ui.AppearanceCard(s.desk))
	isMember := !s.desk.Me().Removed
	if isMember {
		s.backups = &backupCard{desk: s.desk, machine: s.machine}
		content.Add(s.backups.content("Automatic backups"))
	}
	if isMember && s.desk.Me().Roles.Has(core.RoleRegistrar) {
		content.Add(xwidget.Row(0, xwidget.NewButton(xwidget.Quiet, "If the recovery file is lost", func() { s.desk.Go(ui.Safekeeping()) })))
	}
	content.Add(xwidget.Columns(2, 420, look.PageGap, s.where(), s.check()))
	if card := s.records(); card != nil {
		content.Add(card)
	}
	if isMember {
		content.Add(s.personal())
	}
	content.Add(xwidget.Columns(2, 420, look.PageGap, s.logOn(), s.problems()))
	content.Add(xwidget.Columns(2, 420, look.PageGap, s.key(), s.about()))
	s.load()
	return xwidget.NewPage(header, content)
}

// Reload counts again what waits.
func (s *screen) Reload(core.Change) { s.load() }

func (s *screen) load() {
	if s.backups != nil {
		s.backups.load()
	}
	ui.Load(s.desk.Work(), &s.state, func(context.Context) (State, error) { return s.machine.State() }, func(now State, err error) {
		if err != nil {
			s.sizeText.SetContent("Settle cannot check the size of your data at the moment.")
			return
		}
		s.sizeText.SetContent("Your data takes up " + bytes(now.Size) + " on this computer.")
		s.warn(now.Recovery)
		s.showKey(now)
	})
	ui.Load(s.desk.Work(), &s.audit, s.data.Audit, func(rows []query.AuditRow, err error) {
		if err != nil {
			s.auditText.SetContent(core.Sentence(err))
			return
		}
		s.auditText.SetContent(setAside(rows))
	})
}

// warn says that the recovery file still lies beside the data, where it does.
func (s *screen) warn(recovery computer.RecoveryFile) {
	s.warning.Objects = nil
	if recovery.Path != "" {
		s.warning.Add(xwidget.NewBanner(xwidget.BannerWarning, "The recovery file is still on this computer", recovery.Risk(),
			xwidget.NewButton(xwidget.Secondary, "Print or move recovery file", func() { s.desk.Go(ui.Safekeeping()) })))
	}
	s.warning.Hidden = recovery.Path == ""
	s.warning.Refresh()
}

// setAside says how many entries are not in effect, and why.
func setAside(rows []query.AuditRow) string {
	count := map[core.Outcome]int{}
	for _, r := range rows {
		count[r.Outcome]++
	}
	if len(rows) == 0 {
		return "All changes have been applied."
	}
	said := []string{}
	for _, of := range []struct {
		outcome core.Outcome
		words   string
	}{
		{core.Waiting, "waiting for information from another computer"},
		{core.Void, "recorded as rejected"},
		{core.Unreadable, "waiting for a newer version of Settle"},
	} {
		if n := count[of.outcome]; n > 0 {
			said = append(said, fmt.Sprintf("%s %s", plural.Count(n, "change is", "changes are"), of.words))
		}
	}
	return "Not all changes have been applied. " + strings.Join(said, ". ") + "."
}

func (s *screen) where() fyne.CanvasObject {
	return xwidget.NewTitledCard("Your data", xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Body, "Settle stores all its data in "+s.machine.Folder()+"."), s.sizeText,
		xwidget.NewText(xwidget.Muted, "A backup is one file that contains all this computer’s data except its keys. "+
			"If your data is lost or damaged, keep this folder, start Settle and select “Restore a backup”.")))
}

func (s *screen) check() fyne.CanvasObject {
	return xwidget.NewTitledCard("Check your data", xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Body, "Settle adds a digital signature to every change. "+
			"This check uses the signatures to find any changes that have been damaged or altered."),
		s.auditText, s.result, xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Check now", s.verify))))
}

func (s *screen) about() fyne.CanvasObject {
	me := s.desk.Me()
	return xwidget.NewTitledCard("About", xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Body, "Settle "+s.machine.Version()+". You are a member of "+me.System+". You are using "+
			"Settle as "+me.Name+" ("+me.OrgName+")."),
		xwidget.NewText(xwidget.Muted, "Information about rents, places, organisations and rules comes from public "+
			"sources. You can see the date of each source."),
		xwidget.Flow(look.Space8, xwidget.NewButton(xwidget.Secondary, "View sources", func() {
			s.desk.Sheet("Sources", xwidget.NewScroll(sources(assets.Sources())))
		}), xwidget.NewButton(xwidget.Secondary, "View legal and tax rules", func() {
			s.desk.Sheet("Legal and tax rules", xwidget.NewScroll(rules(core.DateOf(s.desk.Now()))))
		}))))
}

func (s *screen) backup() {
	name := "settle-backup-" + core.DateOf(s.desk.Now()).String() + ".backup"
	s.desk.Save("Save the backup", name, func(path string) {
		ui.RunLong(s.desk, "Backing up to "+filepath.Base(path), func(ctx context.Context, progress func(int, int)) error {
			return s.machine.Backup(ctx, path, progress)
		}, func() {
			ui.Saved(s.desk, "The backup has been saved to "+path, filepath.Dir(path))
		})
	})
}

func (s *screen) verify() {
	var entries int
	var damaged []string
	ui.RunLong(s.desk, "Checking your data", func(ctx context.Context, progress func(int, int)) (err error) {
		entries, damaged, err = s.machine.Check(ctx, progress)
		return err
	}, func() {
		s.result.Objects = []fyne.CanvasObject{xwidget.NewBanner(xwidget.BannerSuccess, "", fmt.Sprintf("No problems found. Changes checked: %d.", entries))}
		if len(damaged) > 0 {
			s.result.Objects = nil
			for _, sentence := range damaged {
				s.result.Add(xwidget.NewBanner(xwidget.BannerError, "", sentence))
			}
		}
		s.result.Refresh()
	})
}

// bytes returns a size in everyday form.
func bytes(n int64) string {
	switch {
	case n >= 1<<30:
		return fmt.Sprintf("%.1f GB", float64(n)/(1<<30))
	case n >= 1<<20:
		return fmt.Sprintf("%.0f MB", float64(n)/(1<<20))
	}
	return fmt.Sprintf("%d KB", (n+1023)/1024)
}

// Help says what to do for one's data.
func (s *screen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Backups", Body: "You can make a backup while Settle is open. It is encrypted, and only this " +
			"computer or your scheme’s recovery file can open it."},
		{Heading: "If this computer is lost", Body: "Ask your Settle registrar (who manages access) to remove it straight away, " +
			"so that it gets no more personal details. They can then invite your new computer. If there is no other registrar, " +
			"start Settle on another computer and select “Restore a backup”. You will need the recovery file."},
		{Heading: "This computer's key", Body: "The key is kept in your account's password store, if the computer has one. " +
			"You can also set a passphrase to enter when Settle starts. " +
			"This protects the key from other people who use the same account."},
		{Heading: "Checking your data", Body: "The check shows whether your data file has been damaged, or changed outside " +
			"Settle. If it has been damaged, restore a backup from before the damage. " +
			"Settle keeps the damaged file for 30 days, or until anyone’s details are erased."},
		{Heading: "Changes not applied", Body: "Some changes cannot be applied until an earlier change arrives from " +
			"another computer. Others are rejected because the person who made them did not have permission. " +
			"Settle never deletes these changes."},
	}
}
