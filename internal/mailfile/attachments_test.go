package mailfile_test

import (
	"testing"

	"settle.example/settle/internal/mailfile"
	"settle.example/settle/internal/test/expect"
)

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
