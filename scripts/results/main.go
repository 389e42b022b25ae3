// Command results reads go test -json, and prints each package's result as soon as it finishes. Plain go test keeps
// results in order, so one slow package holds back all the rest.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
)

type event struct{ Action, Package, Test, Output string }

func main() { report(os.Stdin, func(text string) { fmt.Print(text) }) }

func report(in io.Reader, show func(string)) {
	held, failed := map[string][]event{}, ""
	lines := bufio.NewReader(in)
	for line, _ := lines.ReadBytes('\n'); len(line) > 0; line, _ = lines.ReadBytes('\n') {
		var e event
		err := json.Unmarshal(line, &e)
		output, passed := held[e.Package], e.Action == "pass" || e.Action == "skip"
		switch {
		case err != nil:
			show(string(line))
		case e.Action == "build-output":
			show(e.Output)
		case e.Action == "output" && !strings.HasPrefix(e.Output, "=== "):
			held[e.Package] = append(output, e)
		case passed && e.Test != "":
			held[e.Package] = slices.DeleteFunc(output, func(o event) bool { return o.Test == e.Test })
		case passed && len(output) > 0:
			show(output[len(output)-1].Output)
		case e.Action == "fail" && e.Test == "":
			for _, o := range output { // including tests that never finished
				show(o.Output)
			}
			failed = "FAIL\n"
		}
	}
	show(failed)
}
