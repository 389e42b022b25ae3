package signup_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/signup"
)

func TestASchemeTakesOnlyRealAddresses(t *testing.T) {
	s := signup.NewScheme(" Welcome  Home ", "a@example.org?cc=b@example.org", "file:///C:/run.exe")
	expect.Equal(t, s, signup.Scheme{Name: "Welcome Home"})
	expect.Contains(t, s.Recipient(), "to Welcome Home. Settle does not have their email address")
	expect.Equal(t, signup.NewScheme("", "", "https://forms.example/r/1").Form, "https://forms.example/r/1")
}
