package reply_test

import "testing"

func TestASenderCannotMatchAnAddressThatIsNotRecorded(t *testing.T) {
	o := newOffice(t)
	o.asked[0].Email = ""
	starts(t, o.preview(o.email("Accept TAG", "")), "For you to decide. No email address is recorded for Nora Field.")
}
