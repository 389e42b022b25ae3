package firstrun

import (
	"errors"
	"slices"
	"strings"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/region"
)

const notListed = "not listed"

// organisationPart asks for the founder's organisation and board.
type organisationPart struct {
	ref            *assets.Reference
	typed          string // the last search
	org            *xwidget.Lookup
	board          *xwidget.Select
	name, postcode *xwidget.TextField

	orgField, nameField, postcodeField, boardField *xwidget.Field
}

// newOrganisationPart calls rearranged after it shows or hides fields.
func newOrganisationPart(ref *assets.Reference, rearranged func()) *organisationPart {
	o := &organisationPart{ref: ref, name: xwidget.NewTextField(""), postcode: xwidget.NewTextField("")}
	o.name.MaxLength, o.postcode.MaxLength = core.MaxName, 10
	var boards []xwidget.Option
	for _, b := range ref.Boards() {
		boards = append(boards, xwidget.Option{Value: b.Code, Label: b.Name})
	}
	o.board = xwidget.NewSelect("Select your integrated care board", boards, nil)
	o.org = xwidget.NewLookup("Select your organisation", o.suggest, func(chosen xwidget.Option) {
		o.board.SetValue(ref.BoardOf(chosen.Value))
		o.nameField.Hidden, o.postcodeField.Hidden = chosen.Value != notListed, chosen.Value != notListed
		if chosen.Value == notListed && o.name.Text() == "" {
			o.name.SetText(o.typed)
		}
		rearranged()
	})
	o.orgField = xwidget.NewField("Your trust or integrated care board", "Start typing its name", o.org)
	o.nameField = xwidget.NewField("Name of your organisation", "", o.name)
	o.postcodeField = xwidget.NewField("Postcode of your organisation", "", o.postcode)
	o.boardField = xwidget.NewField("Your integrated care board", "Check that this is correct. Settle will add the trusts, "+
		"hospitals and rent caps for this board’s area.", o.board)
	o.nameField.Hidden, o.postcodeField.Hidden = true, true
	return o
}

// suggest also finds a trust by its short and former names.
func (o *organisationPart) suggest(typed string) (options []xwidget.Option) {
	o.typed = typed
	for _, org := range o.ref.Organisations() {
		names := written.Fold(org.Name + " " + org.Code + " " + org.Type + " " + strings.Join(org.OtherNames, " "))
		if org.Until.IsZero() && written.Holds(names, typed) {
			options = append(options, xwidget.Option{Value: org.Code, Label: org.Name})
		}
	}
	sortKey := func(o xwidget.Option) string { // names that start with what was typed come first
		name := written.Fold(o.Label)
		if strings.HasPrefix(strings.TrimPrefix(name, "nhs "), written.Fold(typed)) {
			return " " + name
		}
		return name
	}
	slices.SortFunc(options, func(a, b xwidget.Option) int { return strings.Compare(sortKey(a), sortKey(b)) })
	other := xwidget.Option{Value: notListed, Label: "My organisation is not listed"}
	if typed == "" {
		return slices.Insert(options, 0, other)
	}
	return append(options, other)
}

// read fills in the organisation, and sets or clears the errors of its fields.
func (o *organisationPart) read(given *Founding) {
	given.Org, given.Board = o.org.Chosen.Value, o.board.Value()
	o.orgField.SetError(needed(given.Org, "Select your trust or integrated care board"))
	o.boardField.SetError(needed(given.Board, "Select your integrated care board"))
	problems := map[string]string{}
	if given.Org == notListed {
		given.Org, given.OrgName, given.Postcode = "", strings.TrimSpace(o.name.Text()), strings.TrimSpace(o.postcode.Text())
		problems["postcode"] = needed(given.Postcode, "Enter the postcode of your organisation")
		_, err := region.NewEmployer(o.ref, region.Employer{Name: given.OrgName, Postcode: given.Postcode})
		if problem, ok := errors.AsType[*core.Error](err); ok {
			problems[problem.Field] = problem.Message
		}
	}
	o.nameField.SetError(problems["name"])
	o.postcodeField.SetError(problems["postcode"])
}
