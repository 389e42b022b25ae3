package intake_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports/intake"
)

func TestTheLinkBehindAWebsite(t *testing.T) {
	const address = "https://surgery.example.org/register?a=1&b=2"
	o := newOffice(t)
	for _, c := range []struct{ cell, link, want, says string }{
		{"Register here", `ref="C2" r:id="web"`, address, "is a link"},
		{"Register here", `ref="C1:C9" r:id="web" location="new"`, address + "#new", "is a link"},
		{"surgery.example.org/reg…", `ref="C2" r:id="web"`, address, "is a link"},
		{`<c t="str"><f>HYPERLINK(&quot;https://example.org/a&quot;,"Here")</f><v>Here</v></c>`, "", "https://example.org/a", "is a link"},
		{"www.example.org", `ref="C2" r:id="web"`, "www.example.org", ""},
		{"Register here", `ref="C2" r:id="file"`, "Register here", "is not a web address"},
		{"Register here", `ref="C2" location="Other!A1"`, "Register here", "is not a web address"},
		{"Register here", `ref="A2" r:id="web"`, "Register here", "is not a web address"},
	} {
		sheet := rawRow("Name", "Category", "Website") + rawRow("Riverside Surgery", "Service", c.cell) + "<hyperlink " + c.link + "/>"
		table, err := intake.ReadList("list", rawBook(t, sheet, ""), "", intake.DirectoryColumns)
		expect.NoError(t, err)
		p, err := intake.PlanDirectory(t.Context(), o.store, table, nil, o.answers)
		expect.NoError(t, err)
		expect.Len(t, p.Commands, 1, p.Refusals())
		expect.Equal(t, p.Commands[0].(directory.Save).Item.Website, c.want, c)
		expect.Contains(t, fmt.Sprint(p.Notes()), c.says, c)
	}
}
