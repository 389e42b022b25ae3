package cli

import (
	"slices"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// WarningsOut is what the user may know about the people on a record.
type WarningsOut struct {
	Warnings []string `json:"warnings,omitempty"`
}

// WarningsAbout returns the subject's safety warnings as sentences.
func (e *Env) WarningsAbout(s safety.Source, subject caution.Subject) (WarningsOut, error) {
	w, err := safety.Read(e.Ctx, s, caution.About, subject)
	return WarningsOut{w.Sentences()}, err
}

// ShowWarnings prints each warning as its own paragraph.
func (w WarningsOut) ShowWarnings(p *Paper) {
	for _, sentence := range w.Warnings {
		p.Printf("%s\n\n", OneLine(sentence))
	}
}

// Warn prints each warning on one line to standard error, and skips empty ones.
func (e *Env) Warn(warnings ...string) {
	for _, warning := range warnings {
		if warning != "" {
			e.Say("%s", OneLine(warning))
		}
	}
}

// WarnOnce leaves out what it has said before, because a booking repeats the cautions of the command that made it.
func (e *Env) WarnOnce(warnings ...string) {
	for _, warning := range warnings {
		if !slices.Contains(e.Warned, warning) {
			e.Warned = append(e.Warned, warning)
			e.Warn(warning)
		}
	}
}

// WarnOfDroppedValues reports the values that a merge has not kept.
func WarnOfDroppedValues(e *Env, choices *amend.MergeChoices) {
	for _, d := range choices.Found {
		e.Warn(d.Sentence())
	}
}

// RemindOfFolder follows a removal.
func RemindOfFolder(e *Env, s *sqlite.Store) {
	if path, _ := s.Setting(e.Ctx, computer.SettingFolder); path != "" { // the removal itself has been saved
		e.Warn(computer.RemoveFolderAccess)
	}
}
