package parts

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestPastedTextCannotBecomeAFormulaOrAnotherCell(t *testing.T) {
	row := []ClipboardCell{{Text: " =1+1"}, {Text: `"=1"`}, {Text: "a\t=1\n=2"}, {Text: "07700900123"}, {Text: "06:30"}, {Text: "-5", Figure: true}}
	expect.Equal(t, tableAsText([][]ClipboardCell{row}), "'=1+1\t'\"=1\"\ta =1 =2\t'07700900123\t06:30\t-5\r\n")
}

func TestTheHeaderPointsAtTheTable(t *testing.T) {
	all := tableAsHTML([][]ClipboardCell{{{Text: "Siân <b>"}, {Text: "=1+1"}, {Text: "+44 7700 900123"}}})
	var start, end, from, to int
	_, err := fmt.Sscanf(all, "Version:0.9\nStartHTML:%d\nEndHTML:%d\nStartFragment:%d\nEndFragment:%d", &start, &end, &from, &to)
	expect.NoError(t, err)
	expect.Equal(t, []string{all[start : start+6], all[from : from+6], all[to-8 : to], all[end:]}, []string{"<html>", "<table", "</table>", ""})
	for _, cell := range []string{">Siân &lt;b&gt;<", ">&#39;=1+1<", ">+44 7700 900123<"} {
		expect.Contains(t, all, cell)
	}
}
