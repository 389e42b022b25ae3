package main

import (
	"errors"
	"strings"

	"settle.example/settle/app/internal/listfile"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/report"
)

// listFlag lets a command save its list.
type listFlag struct {
	Out string `placeholder:"FILE" type:"path" help:"Also save the list to this file. The file name must end in .xlsx or .pdf."`
}

// saveList takes headings and rows as [table] does. It does nothing without the flag.
func (f listFlag) saveList(e *env, kind listfile.Kind, headings string, rows [][]string) error {
	if f.Out == "" {
		return nil
	}
	me, err := e.store.Me(e.ctx)
	if err != nil {
		return err
	}
	file := listfile.List{Kind: kind, Headings: strings.Split(headings, "|")}
	for _, row := range rows {
		file.Rows = append(file.Rows, listfile.Texts(row...))
	}
	write := file.Writer(report.FormatOf(f.Out), me, e.time())
	if write == nil {
		return usageError{errors.New("the file name for --out must end in .xlsx or .pdf")}
	}
	return e.exportFile(file.Export(), f.Out, write)
}

func (f listFlag) saveMembers(e *env, members []marketplace.MemberRow) error {
	if f.Out == "" {
		return nil
	}
	contacts, err := e.store.Contacts(e.ctx)
	if err != nil {
		return err
	}
	var rows [][]string
	for _, m := range members {
		contact := contacts[m.Person.ID]
		rows = append(rows, []string{m.Name, m.Person.Org, contact.Email, contact.Phone, strings.Join(m.Person.Roles.Names(), ", ")})
	}
	return f.saveList(e, listfile.People, "NAME|ORGANISATION|EMAIL|PHONE|ROLES", rows)
}
