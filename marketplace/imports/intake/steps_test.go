package intake_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
)

// FuzzReadSteps checks that no file takes a step out of the floor.
func FuzzReadSteps(f *testing.F) {
	ref, err := assets.Builtin()
	expect.NoError(f, err)
	builtin := arrivals.BuiltinTemplate()
	var exported bytes.Buffer
	expect.NoError(f, intake.StepsAs("steps.csv", builtin[:3])(&exported))
	f.Add(exported.Bytes())
	f.Add([]byte("key;days;active\nbank;(2);no\n"))
	f.Fuzz(func(t *testing.T, data []byte) {
		path := filepath.Join(t.TempDir(), "steps.csv")
		expect.NoError(t, os.WriteFile(path, data, 0o600))
		steps, _, err := intake.ReadSteps(path, arrivals.Steps{Org: "RA2", Template: builtin, Base: builtin}, ref)
		if err != nil {
			expect.Equal(t, core.CodeOf(err), core.Invalid)
			return
		}
		for _, s := range builtin {
			got := steps.Step(s.Key)
			expect.Equal(t, got.Floor && !got.Off, s.Floor, s.Key)
		}
	})
}

func TestAFileFromAnEarlierVersionNamesTheSameSteps(t *testing.T) {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	builtin := arrivals.BuiltinTemplate()
	for name, file := range map[string]string{
		"by title": "step,due_day\nCheck-in at one week,9\n",
		"by key":   "key,step,due_day\ncheckin_7,Check-in at one week,9\n",
	} {
		path := filepath.Join(t.TempDir(), "steps.csv")
		expect.NoError(t, os.WriteFile(path, []byte(file), 0o600))
		steps, _, err := intake.ReadSteps(path, arrivals.Steps{Org: "RA2", Template: builtin, Base: builtin}, ref)
		expect.NoError(t, err)
		expect.Equal(t, len(steps), len(builtin), name)
		expect.Equal(t, steps.Step("checkin_7").Days, 9, name)
		expect.Equal(t, steps.Step("checkin_7").Title, "Catch up after 1 week", name)
	}
}
