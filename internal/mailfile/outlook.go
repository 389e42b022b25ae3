package mailfile

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"io"
	"regexp"
	"strings"
	"time"

	"github.com/richardlehane/mscfb"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"

	"settle.example/settle/internal/disk"
)

// The properties that are read, as numbered in MS-OXPROPS.
const (
	propClass, propSubject, propSent, propHeaders        = 0x001A, 0x0037, 0x0039, 0x007D
	propFromName, propFromAddress, propFromSMTP          = 0x0042, 0x0065, 0x5D02
	propSenderName, propSenderAddress, propSenderSMTP    = 0x0C1A, 0x0C1F, 0x5D01
	propBody, propRTF, propHTML                          = 0x1000, 0x1009, 0x1013
	propRecipientAddress, propRecipientSMTP              = 0x3003, 0x39FE
	propAttachment, propAttachmentName, propAttachedType = 0x3701, 0x3707, 0x370E
	propInternetCodePage, propCodePage                   = 0x3FDE, 0x3FFD

	typeText8, typeText16, typeBinary = 0x001E, 0x001F, 0x0102
)

// maxDirectory limits the bytes that are read to list a compound file. It allows about 4,000 entries.
const maxDirectory = 512 << 10

// compound is a .msg file (MS-OXMSG). Its reads are rationed, because chains of sectors can loop or overlap.
type compound struct {
	data    *bytes.Reader
	ration  int
	streams map[string]*mscfb.File
	folders map[string][]string // by parent; each path ends with a slash
	err     error
}

// ReadAt implements [io.ReaderAt].
func (c *compound) ReadAt(p []byte, at int64) (int, error) {
	if c.ration -= len(p); c.ration < 0 {
		return 0, notOutlook
	}
	return c.data.ReadAt(p, at)
}

func (r *reader) outlook(data []byte, depth int) (err error) {
	defer func() {
		if recover() != nil { // mscfb does not check every index
			err = notOutlook
		}
	}()
	const sector = 512
	for _, at := range []int{40, 44, 64, 72} { // counts of sectors, for which mscfb allocates without checking
		if len(data) < sector || int64(binary.LittleEndian.Uint32(data[at:])) > int64(min(len(data), maxDirectory)/sector) {
			return notOutlook
		}
	}
	c := &compound{data: bytes.NewReader(data), ration: maxDirectory, streams: map[string]*mscfb.File{}, folders: map[string][]string{}}
	listing, err := mscfb.New(c)
	if err != nil {
		return notOutlook
	}
	for _, f := range listing.File[1:] {
		if len(f.Path) > 2*maxDepth+1 {
			return tooDeep
		}
		if parent := strings.TrimPrefix(strings.Join(f.Path, "/")+"/", "/"); f.FileInfo().IsDir() {
			c.folders[parent] = append(c.folders[parent], parent+f.Name+"/")
		} else {
			c.streams[parent+f.Name] = f
		}
	}
	if c.ration = 2 * len(data); c.streams[fixedProperties] == nil {
		return notOutlook
	}
	err = r.outlookEmail(c, "", depth)
	return cmp.Or(c.err, err)
}

// stream returns nothing for a stream that is missing or has been read.
func (c *compound) stream(path string) []byte {
	var data strings.Builder // so that io.Copy reads a little at a time: mscfb takes quadratic time over a long read
	if f := c.streams[path]; f != nil {
		if _, err := io.Copy(&data, f); err != nil {
			c.err = notOutlook
		}
	}
	return []byte(data.String())
}

const fixedProperties = "__properties_version1.0"

func property(folder string, id, kind int) string {
	return fmt.Sprintf("%s__substg1.0_%04X%04X", folder, id, kind)
}

// numbers returns the properties of a fixed size.
func (c *compound) numbers(folder string) map[uint16]uint64 {
	data, all, at := c.stream(folder+fixedProperties), map[uint16]uint64{}, 32
	if folder != "" { // an attached email has a shorter header
		at = 24
	}
	for ; at+16 <= len(data); at += 16 {
		all[binary.LittleEndian.Uint16(data[at+2:])] = binary.LittleEndian.Uint64(data[at+8:])
	}
	return all
}

var asianCodePages = map[uint32]string{932: "shift_jis", 936: "gbk", 949: "euc-kr", 950: "big5"}

func (c *compound) text(folder string, id int, page uint32) string {
	data := append(c.stream(property(folder, id, typeText8)), c.stream(property(folder, id, typeBinary))...)
	encoding, _ := htmlindex.Get(cmp.Or(asianCodePages[page], fmt.Sprint("windows-", page)))
	if len(data) == 0 {
		data, encoding = c.stream(property(folder, id, typeText16)), unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	}
	if encoding != nil {
		data, _ = encoding.NewDecoder().Bytes(data) // it replaces what it cannot decode
	}
	return strings.TrimRight(disk.DecodeText(data), "\x00")
}

var picture = regexp.MustCompile(`(?i)^image/|\.(png|jpe?g|jfif|gif|bmp)$`)

func (r *reader) outlookEmail(c *compound, folder string, depth int) error {
	numbers, e := c.numbers(folder), &Email{}
	page := cmp.Or(uint32(numbers[propCodePage]), uint32(numbers[propInternetCodePage]))
	text := func(id int) string { return c.text(folder, id, page) }
	if headers := text(propHeaders); len(headers) > maxHeaderBytes {
		return longHeaders
	} else if entity, _ := readEntity([]byte(headers + "\n\n")); entity != nil {
		e = fromHeader(entity.Header)
	}
	r.emails = append(r.emails, e)
	e.Subject, e.Name = cmp.Or(text(propSubject), e.Subject), cmp.Or(text(propFromName), text(propSenderName), e.Name)
	for _, id := range []int{propFromSMTP, propFromAddress, propSenderSMTP, propSenderAddress} {
		if address := text(id); strings.Contains(address, "@") && address[0] != '/' { // not an Exchange directory name
			e.Address = cmp.Or(e.Address, address)
		}
	}
	if ticks := numbers[propSent]; ticks != 0 {
		const perSecond, before1970 = 10_000_000, 11_644_473_600
		e.Sent = time.Unix(int64(ticks/perSecond)-before1970, 0)
	}
	class := strings.ToUpper(text(propClass))
	e.Bounced = strings.HasSuffix(class, ".NDR") || e.Bounced && !strings.HasPrefix(class, "REPORT.")
	e.Automatic = e.Automatic || strings.HasPrefix(class, "REPORT.") || strings.HasPrefix(class, "IPM.NOTE.RULES.")
	if e.Body = r.limited(e, text(propBody)); e.Body == "" {
		e.Body = textOfHTML(r.limited(e, c.text(folder, propHTML, uint32(numbers[propInternetCodePage]))))
		e.Partial = e.Partial || e.Body == "" && c.streams[property(folder, propRTF, typeBinary)] != nil
	}
	for _, child := range c.folders[folder] {
		if e.Bounced && strings.HasPrefix(child, folder+"__recip") {
			e.Failed += " " + cmp.Or(c.text(child, propRecipientSMTP, page), c.text(child, propRecipientAddress, page))
		} else if strings.HasPrefix(child, folder+"__attach") {
			if err := r.outlookAttachment(c, e, child, depth+1); err != nil {
				return err
			}
		}
	}
	return nil
}

func (r *reader) outlookAttachment(c *compound, e *Email, folder string, depth int) error {
	name, inner := c.text(folder, propAttachmentName, 0), folder+"__substg1.0_3701000D/"
	e.Partial = e.Partial || !picture.MatchString(c.text(folder, propAttachedType, 0)+name)
	switch err := r.countPart(depth); {
	case err != nil || e.Bounced:
		return err
	case c.streams[inner+fixedProperties] != nil:
		return r.outlookEmail(c, inner, depth)
	case savedEmail.MatchString(name):
		return r.file(c.stream(property(folder, propAttachment, typeBinary)), depth)
	case r.keepsAttachments:
		r.attachments = append(r.attachments, Attachment{e, name, c.stream(property(folder, propAttachment, typeBinary))})
	}
	return nil
}
