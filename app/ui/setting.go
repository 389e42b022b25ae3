package ui

// The preferences of this machine. They are kept beside the log and never shared.
const (
	SettingTheme        = "theme"         // light, dark; empty follows the system
	SettingContrast     = "contrast"      // high, standard; empty follows the system
	SettingTextSize     = "text.size"     // in percent; empty is 100
	SettingBookingsView = "bookings.view" // timeline or list
	SettingFindMap      = "find.map"      // on or off; empty goes by the window's width
	SettingNightsBy     = "nights.by"
	SettingFolder       = "files.folder"   // where a file was last read or saved
	SettingListen       = "share.listen"   // "off": this machine dials out but does not listen
	SettingPort         = "share.port"     // the listening port; empty is 7946
	SettingDiscover     = "share.discover" // "off": no mDNS browsing or advertising
	SettingApart        = "share.apart"    // "yes": no networking at all, as in a demo

	SettingOwnColumns = "arrivals.columns" // the headings that are shown, as JSON; empty is the first few

	SettingCohort = "cohort.choice" // limits and pins of a proposal that is not sent
	SettingPhone  = "lead.phone"    // the number that this lead gives to guests

	SettingConcernMark = "speakup.mark" // "on": the menu shows a guardian that a concern is waiting
)

// SettingKeys lists every preference, to be read when the window opens.
func SettingKeys() []string {
	return []string{
		SettingTheme, SettingContrast, SettingTextSize, SettingPhone, SettingCohort, SettingBookingsView, SettingFindMap,
		SettingNightsBy, SettingFolder, SettingListen, SettingPort, SettingDiscover, SettingApart, SettingConcernMark,
		SettingOwnColumns,
	}
}
