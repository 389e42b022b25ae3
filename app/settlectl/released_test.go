package main

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/test/expect"
)

// TestReleasedAnswers opens the data that a release saved, and wants every value that the release printed about it.
// scripts/keep_answers.sh makes the files.
func TestReleasedAnswers(t *testing.T) {
	t.Setenv("SETTLE_KEYRING", "off")
	releases, err := filepath.Glob("testdata/released/*")
	expect.NoError(t, err)
	expect.AtLeast(t, len(releases), 1)
	for _, release := range releases {
		t.Run(filepath.Base(release), func(t *testing.T) { checkRelease(t, release) })
	}
}

func checkRelease(t *testing.T, release string) {
	stored, err := zip.OpenReader(filepath.Join(release, "data.zip"))
	expect.NoError(t, err)
	defer stored.Close()
	dir := t.TempDir()
	expect.NoError(t, os.CopyFS(dir, stored))
	expect.NoError(t, os.Chmod(filepath.Join(dir, "keys", "device.key"), 0o600))
	answers, err := os.ReadFile(filepath.Join(release, "answers.jsonl"))
	expect.NoError(t, err)
	expect.AtLeast(t, len(answers), 1)
	for line := range bytes.Lines(answers) {
		var then struct {
			Command string
			Answer  any
		}
		expect.NoError(t, json.Unmarshal(line, &then))
		now := answerOf(t, 0, append([]string{"--data", dir}, strings.Fields(then.Command)...)...)
		for _, loss := range lostValues("", then.Answer, now) {
			t.Errorf("settlectl %s: %s", then.Command, loss)
		}
	}
}

// lostValues lists what is missing or different. Objects and lists may grow, lists may be in a new order, and null may
// become anything.
func lostValues(path string, then, now any) (lost []string) {
	switch then := then.(type) {
	case map[string]any:
		fields, _ := now.(map[string]any)
		for name, old := range then {
			if value, ok := fields[name]; ok {
				lost = append(lost, lostValues(path+"."+name, old, value)...)
			} else {
				lost = append(lost, path+"."+name+" is missing")
			}
		}
	case []any:
		items, ok := now.([]any)
		if !ok || len(items) < len(then) {
			return []string{fmt.Sprintf("%s had %d items, and is %v", path, len(then), now)}
		}
		for i, old := range then {
			var candidates [][]string
			for _, item := range slices.Concat(items[i:], items[:i]) { // the same position wins a tie
				candidates = append(candidates, lostValues(fmt.Sprintf("%s.%d", path, i), old, item))
			}
			lost = append(lost, slices.MinFunc(candidates, func(a, b []string) int { return len(a) - len(b) })...)
		}
	default:
		if then != nil && then != now {
			return []string{fmt.Sprintf("%s was %v, and is %v", path, then, now)}
		}
	}
	return lost
}

func TestLostValuesAreSeen(t *testing.T) {
	then := map[string]any{"nights": []any{7.0, 28.0}, "note": nil}
	for answer, want := range map[string]string{
		`{"nights": [28, 3, 7], "note": "New words", "added": 1}`: "",
		`{"nights": [7, 27], "note": ""}`:                         ".nights.1 was 28, and is 27",
		`{"nights": [7], "note": ""}`:                             ".nights had 2 items, and is [7]",
		`{"nights": [7, 28]}`:                                     ".note is missing",
	} {
		var now any
		expect.NoError(t, json.Unmarshal([]byte(answer), &now))
		expect.Equal(t, strings.Join(lostValues("", then, now), "; "), want)
	}
}

// answerOf runs a command that must exit with code, and returns its JSON.
func answerOf(t *testing.T, code int, args ...string) (answer any) {
	t.Helper()
	var out, messages bytes.Buffer
	e := &cli.Env{Ctx: t.Context(), Out: &out, Err: &messages}
	expect.Equal(t, call(e, args), code, args, messages.String())
	if out.Len() > 0 {
		expect.NoError(t, json.Unmarshal(out.Bytes(), &answer))
	}
	return answer
}
