package main

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestTextFromWindowsIsReadAsCleanText(t *testing.T) {
	for name, raw := range map[string]string{
		"plain":                "é\nb",
		"Notepad":              "\xef\xbb\xbfé\r\nb",
		"PowerShell":           "\xff\xfe\xe9\x00\r\x00\n\x00b\x00",
		"UTF-16 big-endian":    "\xfe\xff\x00\xe9\x00\r\x00\n\x00b",
		"lone carriage return": "é\rb",
	} {
		t.Run(name, func(t *testing.T) { expect.Equal(t, cleanText([]byte(raw)), "é\nb") })
	}
}
