package marketplace

// RecordEdited says what the writer of a change meant by it. The change is the entry right before it in the same log, and
// holds the whole record. What is not named here stays as it is, whoever wrote it. It is attached to its record.
type RecordEdited struct {
	Of     ID          `cbor:"1,keyasint"`
	Facts  []uint      `cbor:"2,keyasint,omitempty"` // the keys of the facts that were changed, and of their parts
	Fields []Field     `cbor:"3,keyasint,omitempty"` // the texts and sealed fields that were changed
	Last   Ref         `cbor:"4,keyasint,omitzero"`  // the entry whose private part the writer had read; zero where it did not open
	Apart  []HeldField `cbor:"5,keyasint,omitempty"` // the fields that the writer had read in others; without a field, further changes that they had seen
}

// HeldField is a text or sealed field, and the entry whose private part holds it.
type HeldField struct {
	Field Field `cbor:"1,keyasint"`
	Entry Ref   `cbor:"2,keyasint,omitzero"`
}

// Record implements [Attached].
func (f *RecordEdited) Record() ID { return f.Of }

// Kind implements [Fact].
func (RecordEdited) Kind() string { return "record.edited" }

// Version implements [Fact].
func (RecordEdited) Version() uint { return 1 }
