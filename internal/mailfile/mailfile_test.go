package mailfile_test

import (
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"settle.example/settle/internal/mailfile"
	"settle.example/settle/internal/test/expect"
)

// folder holds streams (strings) and other folders.
type folder map[string]any

var little = binary.LittleEndian

func wide(text string) string {
	data, _ := binary.Append(nil, little, utf16.Encode([]rune(text)))
	return string(data)
}

// compound writes a compound file (MS-CFB) of up to 64 KB, whose streams are all small.
func compound(root folder) []byte {
	const none, end = 0xffffffff, 0xfffffffe
	var directory, mini, miniTable, sectors []byte
	chain := func(table, store *[]byte, data []byte, size int) uint32 {
		first := len(*table) / 4
		for piece := range slices.Chunk(data, size) {
			*store = append(append(*store, piece...), make([]byte, size-len(piece))...)
			*table = little.AppendUint32(*table, uint32(len(*table)/4+1))
		}
		little.PutUint32((*table)[len(*table)-4:], end)
		return uint32(first)
	}
	var add func(name string, value any, sibling uint32) uint32
	add = func(name string, value any, sibling uint32) uint32 {
		at, fields := len(directory), map[int]uint32{68: none, 72: sibling, 76: none}
		directory = append(directory, make([]byte, 128)...)
		directory[at+64], directory[at+66] = byte(copy(directory[at:], wide(name))+2), 1
		switch value := value.(type) {
		case string:
			directory[at+66], fields[116], fields[120] = 2, chain(&miniTable, &mini, []byte(value), 64), uint32(len(value))
		case folder:
			for _, child := range slices.Sorted(maps.Keys(value)) {
				fields[76] = add(child, value[child], fields[76])
			}
		}
		for offset, n := range fields {
			little.PutUint32(directory[at+offset:], n)
		}
		return uint32(at / 128)
	}
	add("Root Entry", root, none)
	header, table := make([]byte, 1024), little.AppendUint32(nil, end)
	little.PutUint32(directory[116:], chain(&table, &sectors, mini, 512))
	for at, n := range map[int]uint32{
		0: 0xe011cfd0, 4: 0xe11ab1a1, 26: 3, 30: 9, 44: 1, 48: chain(&table, &sectors, directory, 512),
		60: chain(&table, &sectors, miniTable, 512), 64: uint32(len(miniTable)+511) / 512,
	} {
		little.PutUint32(header[at:], n)
	}
	copy(header[512:], table)
	return append(header, sectors...)
}

const fixed = "__properties_version1.0"

// outlook returns a message with properties, given as pairs of tag and value.
func outlook(pairs ...string) folder {
	f := folder{fixed: string(make([]byte, 32))}
	for pair := range slices.Chunk(pairs, 2) {
		if f["__substg1.0_"+pair[0]] = pair[1]; strings.HasSuffix(pair[0], "001F") {
			f["__substg1.0_"+pair[0]] = wide(pair[1])
		}
	}
	return f
}

func forward(inner folder) folder {
	f := outlook("0037001F", "FW")
	f["__attach_version1.0_#00000000"] = folder{"__substg1.0_3701000D": inner}
	return f
}

func accept() folder {
	return outlook("0037001F", "Accept", "0042001F", "Siân Rees", "0065001F", "/O=EXCHANGE/CN=S@X",
		"5D02001F", "sian@example.org", "1000001F", "Yes\r\nSiân")
}

const multipart = "From: a@example.org\nContent-Type: multipart/mixed; boundary=b\n\n"

func TestOutlookFiles(t *testing.T) {
	sian := mailfile.Email{Name: "Siân Rees", Address: "sian@example.org", Subject: "Accept", Body: "Yes\nSiân"}
	bounce := outlook("001A001F", "REPORT.IPM.Note.NDR")
	bounce["__recip_version1.0_#00000000"] = outlook("39FE001F", "sian@example.org")
	attached := multipart + "--b\nContent-Disposition: attachment; filename=a.msg\nContent-Transfer-Encoding: base64\n\n" +
		base64.StdEncoding.EncodeToString(compound(accept())) + "\n--b--\n"
	for i, c := range []struct {
		file []byte
		last mailfile.Email
	}{
		{compound(accept()), sian},
		{compound(forward(accept())), sian},
		{[]byte(attached), sian},
		{compound(outlook("10130102", "<b>Si\xe2n</b>")), mailfile.Email{Body: "Siân"}},
		{compound(outlook("10090102", "rich text")), mailfile.Email{Partial: true}},
		{compound(outlook("007D001F", "From: a@example.org\r\nX-Autoreply: yes")), mailfile.Email{Address: "a@example.org", Automatic: true}},
		{compound(bounce), mailfile.Email{Automatic: true, Bounced: true, Failed: " sian@example.org"}},
	} {
		emails, err := mailfile.Read(c.file)
		expect.NoError(t, err, i)
		expect.Equal(t, *emails[len(emails)-1], c.last, i)
	}
}

func TestOutlookTimeAndCodePage(t *testing.T) {
	f := outlook("1000001E", "\xa3ucja\x00")
	numbers, _ := binary.Append(make([]byte, 32), little, []uint64{0x00390040, 116444736600000000, 0x3FFD0003, 1250})
	f[fixed] = string(numbers)
	emails, err := mailfile.Read(compound(f))
	expect.NoError(t, err)
	expect.Equal(t, fmt.Sprint(emails[0].Body, emails[0].Sent.Unix()), "Łucja60")
}

func TestLimits(t *testing.T) {
	deep, greedy := accept(), compound(accept())
	for range 11 {
		deep = forward(deep)
	}
	little.PutUint32(greedy[40:], 1<<31)
	for i, c := range [][2]string{
		{"25 MB", strings.Repeat("x", mailfile.MaxBytes+1)},
		{"200 parts", multipart + strings.Repeat("--b\n\nx\n", 201) + "--b--\n"},
		{"headers", multipart + "--b\n" + strings.Repeat("A: b\n", 1<<20) + "\n--b--\n"},
		{"headers", multipart + strings.Repeat("--b\n"+strings.Repeat("A: b\n", 500)+"\nx\n", 21) + "--b--\n"},
		{"10 levels", strings.Repeat("From: a@example.org\nContent-Type: message/rfc822\n\n", 13)},
		{"10 levels", string(compound(deep))},
		{"damaged", string(greedy)},
		{"Office file", string(compound(folder{"Workbook": "x"}))},
	} {
		_, err := mailfile.Read([]byte(c[1]))
		expect.Contains(t, fmt.Sprint(err), c[0], i)
	}
}

func FuzzSavedEmail(f *testing.F) {
	f.Add(compound(forward(accept())))
	f.Add([]byte(multipart + "--b\nContent-Type: message/rfc822\n\nContent-Type: text/html\n\n<p>Yes\n--b--\n"))
	f.Fuzz(func(t *testing.T, data []byte) {
		emails, err := mailfile.Read(data)
		expect.Equal(t, len(emails) == 0, err != nil)
		for _, e := range emails {
			expect.AtLeast(t, mailfile.MaxText, len(e.Body))
		}
	})
}

func emailsWithAPicture() [][]byte {
	msg := accept()
	msg["__attach_version1.0_#00000000"] = outlook("3707001F", "café.jfif", "37010102", "picture")
	inline := multipart + "--b\nContent-Type: image/jpeg; name=\"=?utf-8?q?caf=C3=A9.jfif?=\"\n\npicture\n--b--\n"
	return [][]byte{compound(msg), compound(forward(msg)), []byte(inline)}
}

func TestAttachmentsStayWithTheirEmail(t *testing.T) {
	for _, file := range emailsWithAPicture() {
		emails, files, err := mailfile.ReadAttachments(file)
		expect.NoError(t, err)
		expect.Len(t, files, 1)
		expect.Equal(t, files[0].Name+" "+string(files[0].Data), "café.jfif picture")
		expect.Equal(t, files[0].Of == emails[len(emails)-1], true)
	}
}
