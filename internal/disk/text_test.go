package disk_test

import (
	"testing"

	"settle.example/settle/internal/disk"
	"settle.example/settle/internal/test/expect"
)

func TestTextIsTheSameFromEveryProgram(t *testing.T) {
	for name, file := range map[string]string{
		"plain":                     "é\nb",
		"Notepad":                   "\xef\xbb\xbfé\r\nb",
		"two marks":                 "\xef\xbb\xbf\xef\xbb\xbfé\r\nb",
		"PowerShell":                "\xff\xfe\xe9\x00\r\x00\n\x00b\x00",
		"UTF-16 big-endian":         "\xfe\xff\x00\xe9\x00\r\x00\n\x00b",
		"Windows-1252":              "\xe9\r\nb",
		"Windows-1252 after a mark": "\xef\xbb\xbf\xe9\r\nb",
		"lone carriage return":      "é\rb",
		"doubled carriage return":   "é\r\r\nb",
	} {
		t.Run(name, func(t *testing.T) { expect.Equal(t, disk.DecodeText([]byte(file)), "é\nb") })
	}
}
