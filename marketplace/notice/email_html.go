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
var htmlSource string

var htmlPage = sync.OnceValue(func() *template.Template {
	return template.Must(template.New("").Funcs(template.FuncMap{"trim": strings.TrimSuffix}).Parse(htmlSource))
})

// HTML returns a page that loads nothing.
func (e EmailBody) HTML() string {
	var out strings.Builder
	if htmlPage().Execute(&out, e) != nil { // the plain text is enough
		return ""
	}
	return out.String()
}
