package cards

import (
	"context"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

// Notes is the notes about a guest or member, as their card shows them.
type Notes struct {
	person core.ID
	all    []diary.Note
	form   diary.Form

	reminders []diary.Note // about anyone; only read for diary.Nobody
}

// ReadNotes reads the notes about a person. It must not be called on the UI goroutine.
func ReadNotes(ctx context.Context, data caution.Source, person core.ID) (Notes, error) {
	n := Notes{person: person}
	err := data.WithView(ctx, func(v command.View) (err error) {
		if n.all, err = diary.About(v, person); err != nil {
			return err
		}
		n.form, err = diary.FormFor(v, person)
		if err == nil && person == diary.Nobody {
			n.reminders, err = diary.Reminders(v, remindersShown)
		}
		return err
	})
	return n, err
}

// Latest shows the latest notes, for a page that has [Notes.AddButton] in its header. It is nil if there are none.
func (n Notes) Latest(desk ui.Desk) fyne.CanvasObject {
	if len(n.all) == 0 {
		return nil
	}
	return xwidget.Row(look.Space16, xwidget.Grow(n.excerpts()), n.allButton(desk, "All notes"))
}

// AddButton is nil for someone who cannot add a note.
func (n Notes) AddButton(desk ui.Desk) fyne.CanvasObject {
	if len(n.form.Readers) == 0 {
		return nil
	}
	return xwidget.NewIconButton(xwidget.Quiet, look.IconPlus, "Add a note", func() { n.add(desk) })
}

func (n Notes) excerpts() *fyne.Container {
	rows := xwidget.VBox(look.Space8)
	for _, note := range n.latest() {
		rows.Add(signedNote(&note, xwidget.NewText(xwidget.Strong, note.Excerpt())))
	}
	return rows
}

func (n Notes) allButton(desk ui.Desk, label string) fyne.CanvasObject {
	return ui.CompactButton(xwidget.Quiet, label+" ("+strconv.Itoa(len(n.all))+")", func() { n.showAll(desk) })
}

func (n Notes) buttons(desk ui.Desk, allLabel, addLabel string) (buttons []fyne.CanvasObject) {
	if len(n.all) > 0 {
		buttons = append(buttons, n.allButton(desk, allLabel))
	}
	if len(n.form.Readers) > 0 {
		buttons = append(buttons, ui.CompactButton(xwidget.Secondary, addLabel, func() { n.add(desk) }))
	}
	return buttons
}

// latest shows several of a guest's open notes, so that a later one does not bury "do not book yet".
func (n Notes) latest() []diary.Note {
	const forAGuest = 3
	switch open := diary.Open(n.all); {
	case len(open) == 0:
		return n.all[:min(len(n.all), 1)]
	case open[0].OnMember:
		return open[:1]
	default:
		return open[:min(len(open), forAGuest)]
	}
}

func signedNote(note *diary.Note, text *xwidget.Text) fyne.CanvasObject {
	if note.Done {
		text = xwidget.NewText(xwidget.Muted, text.Content)
	}
	return xwidget.VBox(2, text, xwidget.NewText(xwidget.Caption, strings.TrimSpace(note.Status()+" "+note.Signature())))
}

// showAll closes the list before any action, which would make it out of date.
func (n Notes) showAll(desk ui.Desk) {
	var dismiss func()
	var rows []fyne.CanvasObject
	for _, note := range n.all {
		ways := note.Ways()
		if note.MayErase {
			ways = append(ways, command.Way{Label: "Erase note", Do: diary.Erase{Note: note.ID}})
		}
		actions := xwidget.Flow(look.Space8)
		for _, way := range ways {
			follow := ui.WayButton(desk, way).OnTapped
			actions.Add(ui.CompactButton(xwidget.Quiet, way.Label, func() {
				dismiss()
				follow()
			}))
		}
		rows = append(rows, xwidget.VBox(look.Space8, signedNote(&note, xwidget.NewText(xwidget.Body, note.Text)), actions))
	}
	title := "Notes about " + n.all[0].AboutName
	if n.person == diary.Nobody {
		title = "General reminders"
	}
	dismiss = desk.Dialog(title, xwidget.Ruled(rows...), ui.Verb{Text: "Close", Kind: xwidget.Secondary})
}

func (n Notes) add(desk ui.Desk) {
	text := xwidget.NewTextArea(3, diary.MaxText)
	day := xwidget.NewDateField(nil)
	day.Now, day.Min = desk.Now, ui.DayOf(core.DateOf(desk.Now()))
	title, noun := "Add a note about "+n.form.Name, "note"
	dayLabel, ownerHint := "Date of reminder (optional)", "If you choose a colleague and no date, they are reminded today."
	if n.person == diary.Nobody {
		title, noun = "Add a general reminder", "reminder"
		dayLabel, ownerHint = "Date of reminder", ""
		day.SetValue(day.Min)
	}
	var options []xwidget.Option
	for _, r := range n.form.Readers {
		options = append(options, xwidget.Option{Value: r.Person.String(), Label: r.Name})
	}
	owner := xwidget.NewSelect("", options, nil)
	owner.SetValue(desk.Me().Person.String())
	textField, dayField := xwidget.NewField("Note", "", text), xwidget.NewField(dayLabel, "", day)
	fields := []*xwidget.Field{textField, dayField}
	if len(options) > 1 {
		fields = append(fields, xwidget.NewField("Who should be reminded?", ownerHint, owner))
	}
	ui.ActForm{
		Title: title, Verb: "Save " + noun, Toast: "The " + noun + " has been saved.", Fields: fields,
		Body: n.form.Advice + " If you are worried about someone’s safety, use “Report a problem” instead.",
		Command: func() command.Command {
			if strings.TrimSpace(text.Text()) == "" {
				textField.SetError("Enter the note")
				return nil
			}
			due, err := day.Value()
			if !dayField.Check(err) {
				return nil
			}
			return diary.Add{About: n.person, Text: text.Text(), Due: ui.DateOf(due), Owner: n.form.Readers[owner.Selected].Person}
		},
	}.Show(desk)
}
