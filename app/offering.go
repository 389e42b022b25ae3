package app

import (
	"net/url"
	"time"

	"settle.example/settle/app/desktop/launch"
	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/setup"
	"settle.example/settle/marketplace/signup"
)

var _ firstrun.Offering = (*firstRun)(nil)

// Scheme returns where the IT team wants offers to go.
func (f *firstRun) Scheme() signup.Scheme { return setup.Scheme() }

// Now returns the time.
func (f *firstRun) Now() time.Time { return f.a.now() }

// OpenLink opens a web page or a new email.
func (f *firstRun) OpenLink(link *url.URL) error { return launch.Link(link.String()) }
