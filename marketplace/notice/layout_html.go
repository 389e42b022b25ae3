package notice

import (
	_ "embed"
	"html/template"
	"strings"
	"sync"
)

// Classic Outlook lays out HTML with Word, so the page uses tables and inline styles. Its style sheet only adds dark colours.
//
//go:embed email.html
var pageSource string

var page = sync.OnceValue(func() *template.Template {
	return template.Must(template.New("").Funcs(template.FuncMap{"trim": strings.TrimSuffix}).Parse(pageSource))
})

// HTML returns a page that loads nothing.
func (e LayoutEmail) HTML() string {
	var out strings.Builder
	if page().Execute(&out, e) != nil { // the plain text is enough
		return ""
	}
	return out.String()
}
