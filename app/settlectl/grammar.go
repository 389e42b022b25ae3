package main

import (
	"time"

	"github.com/alecthomas/kong"

	"settle.example/settle/app/settlectl/admincmd"
	"settle.example/settle/app/settlectl/guestcmd"
	"settle.example/settle/app/settlectl/importcmd"
	"settle.example/settle/app/settlectl/reportcmd"
	"settle.example/settle/app/settlectl/safetycmd"
	"settle.example/settle/app/settlectl/staycmd"
)

// grammar is the command grammar. Related commands are grouped in the help.
type grammar struct {
	Data    *string          `placeholder:"FOLDER" help:"The data folder to use. Default: Settle's usual folder on this computer."`
	JSON    bool             `name:"json" help:"Print the result as a single JSON value."`
	Now     time.Time        `placeholder:"INSTANT" help:"Run the command as if it were this date and time, such as 2027-01-05T09:00:00Z. This only works in a practice system."`
	Version kong.VersionFlag `help:"Show the version number."`

	Found   admincmd.FoundCmd   `cmd:"" group:"begin" help:"Set up a new system for your trust or board, with you as its first member."`
	Demo    admincmd.DemoCmd    `cmd:"" group:"begin" help:"Set up a demo system with made-up people and a year of activity."`
	Join    admincmd.JoinCmd    `cmd:"" group:"begin" help:"Use an invitation to join an existing system."`
	Signup  guestcmd.SignupCmd  `cmd:"" group:"begin" help:"See what a room could earn, and write an email that offers a room or help. You do not need an invitation."`
	Restore admincmd.RestoreCmd `cmd:"" group:"begin" help:"Restore your data from a backup. Settle will then list this computer as a new computer with the same owner."`

	Import struct {
		Rooms    importcmd.RoomsCmd    `cmd:"" help:"Import rooms, their hosts and their unavailable dates from CSV or XLSX."`
		Arrivals importcmd.ArrivalsCmd `cmd:"" help:"Import arrivals from CSV or XLSX."`
		Offers   importcmd.OffersCmd   `cmd:"" help:"Import volunteers' offers of help from CSV or XLSX."`

		People    importcmd.PeopleCmd    `cmd:"" help:"Import hosts and volunteers from the responses to a sign-up form. Do this before you import their rooms and offers. For offer emails, this imports the rooms and offers too."`
		Directory importcmd.DirectoryCmd `cmd:"" help:"Import services, groups and events from CSV or XLSX."`
		Tracker   importcmd.TrackerCmd   `cmd:"" help:"Import your whole tracker from CSV or XLSX: guests, hosts, rooms, stays, hotels and your own columns."`
		Stays     importcmd.StaysCmd     `cmd:"" help:"Import past, current and future stays from CSV or XLSX."`
		Replies   importcmd.RepliesCmd   `cmd:"" help:"Import the answers that people sent by email, from saved emails, a CSV export or rows copied from your inbox."`
		Undo      importcmd.UndoCmd      `cmd:"" help:"Undo an import on this computer. Records that have changed since then, or are in use, are kept."`
		List      importcmd.ListCmd      `cmd:"" help:"List the imports that you can undo on this computer."`
		Withdraw  importcmd.WithdrawCmd  `cmd:"" help:"Stop searching for beds and volunteers for the people that one import added, and withdraw the unanswered requests."`
	} `cmd:"" group:"work" help:"Import a tracker, people, rooms, arrivals, stays, offers or the directory from CSV or XLSX, or replies to emails."`
	Appeal   guestcmd.AppealCmd   `cmd:"" group:"work" help:"Save a poster, web page or email that asks your staff for rooms and help."`
	Support  guestcmd.SupportCmd  `cmd:"" name:"support-page" group:"work" help:"Save a web page from which any international colleague can ask for support."`
	Rooms    staycmd.RoomsCmd     `cmd:"" group:"work" help:"List rooms."`
	Room     staycmd.RoomCmd      `cmd:"" group:"work" help:"Show a room."`
	Search   staycmd.SearchCmd    `cmd:"" group:"work" help:"Find available rooms."`
	Arrivals guestcmd.ArrivalsCmd `cmd:"" group:"work" help:"List arrivals."`
	Arrival  guestcmd.ArrivalCmd  `cmd:"" group:"work" help:"Show or correct an arrival’s details, or merge duplicate records."`
	Arrived  guestcmd.ArrivedCmd  `cmd:"" group:"work" help:"Record that people arrived and were met on their planned dates."`
	Left     guestcmd.LeftCmd     `cmd:"" group:"work" help:"Record that people left their rooms on their planned dates."`
	Close    guestcmd.CloseCmd    `cmd:"" group:"work" help:"Record that someone is no longer coming or has left the trust, and cancel their requests, future bookings and volunteer support."`
	Arranged guestcmd.ArrangedCmd `cmd:"" group:"work" help:"Record a bed, pickup, buddy or mentor arranged outside Settle."`
	Reopen   guestcmd.ReopenCmd   `cmd:"" group:"work" help:"Reopen an arrival's record after it has been closed."`
	Move     guestcmd.MoveCmd     `cmd:"" group:"work" help:"Move an arrival’s record to another trust."`
	Held     safetycmd.HeldCmd    `cmd:"" group:"work" help:"Save everything Settle holds about a person, for a subject access request."`
	Erase    safetycmd.EraseCmd   `cmd:"" group:"work" help:"Erase a person’s details from every computer. This cannot be undone."`
	Place    staycmd.PlaceCmd     `cmd:"" group:"work" help:"Suggest rooms for several arrivals at once, and send requests to the hosts."`
	Calls    staycmd.CallsCmd     `cmd:"" group:"work" help:"Show hosts' answers to requests sent with settlectl place. You can also confirm bookings or stop searches."`
	Bookings staycmd.BookingsCmd  `cmd:"" group:"work" help:"List bookings."`
	Booking  staycmd.BookingCmd   `cmd:"" group:"work" help:"Show a booking."`
	Book     staycmd.BookCmd      `cmd:"" group:"work" help:"Request a room, answer a request or manage a stay."`
	Pays     staycmd.PaysCmd      `cmd:"" group:"work" help:"Show or set who usually pays the rent for your trust’s new colleagues."`
	Owed     staycmd.OwedCmd      `cmd:"" group:"work" help:"List or export what your trust owes each host for a month."`
	Notices  staycmd.NoticesCmd   `cmd:"" group:"work" help:"Show which hosts and volunteers have been notified, and which of them you need to phone."`
	Told     staycmd.ToldCmd      `cmd:"" group:"work" help:"Record that you have phoned a host or volunteer."`
	Thank    staycmd.ThankCmd     `cmd:"" group:"work" help:"Draft an email to thank a host or volunteer."`
	Note     staycmd.NoteCmd      `cmd:"" group:"work" help:"Add a note or reminder about a guest or member, or change one."`
	Notes    staycmd.NotesCmd     `cmd:"" group:"work" help:"List notes and reminders, starting with the newest."`
	Today    guestcmd.TodayCmd    `cmd:"" group:"work" help:"Show your tasks, starting with today's."`

	Volunteers guestcmd.VolunteersCmd `cmd:"" group:"welcome" help:"List the most suitable volunteers for someone, and show why each one is suggested."`
	Match      guestcmd.MatchCmd      `cmd:"" group:"welcome" help:"Suggest volunteers for several people at once, then ask each volunteer in turn."`
	Searches   guestcmd.SearchesCmd   `cmd:"" group:"welcome" help:"Show volunteers' answers to your requests, or stop a search."`
	Volunteer  guestcmd.VolunteerCmd  `cmd:"" group:"welcome" help:"Show or set the total amount of help a volunteer can give, and the dates they are away."`
	Colleague  guestcmd.ColleagueCmd  `cmd:"" group:"welcome" help:"Add or manage colleagues who already live in the UK and want a mentor or coach."`

	Listing staycmd.ListingCmd `cmd:"" group:"host" help:"Add your rooms to Settle, set the rent and manage their calendars."`
	Tax     staycmd.TaxCmd     `cmd:"" group:"host" help:"Compare your rental income with the tax-free limit for the Rent a Room Scheme."`
	About   staycmd.AboutCmd   `cmd:"" group:"host" help:"List the legal and tax rules that Settle follows."`

	Gaps     guestcmd.GapsCmd     `cmd:"" group:"welcome" help:"List what each arrival still needs, starting with the most urgent."`
	Journey  guestcmd.JourneyCmd  `cmd:"" group:"welcome" help:"Show the steps to help an arrival settle in, and mark them as done."`
	Team     guestcmd.TeamCmd     `cmd:"" group:"welcome" help:"Show or change who is responsible for an arrival."`
	Answers  guestcmd.AnswersCmd  `cmd:"" group:"welcome" help:"Show or record an arrival's questionnaire answers."`
	Offers   guestcmd.OffersCmd   `cmd:"" group:"welcome" help:"List volunteers' offers of help."`
	Offer    guestcmd.OfferCmd    `cmd:"" group:"welcome" help:"Show a volunteer's offer of help."`
	Offering guestcmd.OfferingCmd `cmd:"" group:"welcome" help:"Offer help as a volunteer, or manage your offers."`
	Pairings guestcmd.PairingsCmd `cmd:"" group:"welcome" help:"List matches between arrivals and volunteers."`
	Pair     guestcmd.PairCmd     `cmd:"" group:"welcome" help:"Ask a volunteer to help an arrival, answer a request or manage a match."`
	Pack     guestcmd.PackCmd     `cmd:"" group:"welcome" help:"Create an arrival pack as a PDF or web page, with a calendar file."`
	Packs    guestcmd.PacksCmd    `cmd:"" group:"welcome" help:"Create arrival packs for several people in one folder, and list anything missing from each pack."`
	Words    guestcmd.WordsCmd    `cmd:"" group:"welcome" help:"Show or change the text that your trust adds to arrival packs."`

	Directory guestcmd.DirectoryCmd `cmd:"" group:"welcome" help:"Search or change the directory of services, groups and events."`

	Approve    safetycmd.ApproveCmd    `cmd:"" group:"safety" help:"Record checks of hosts and volunteers. A person is approved once they have all the checks they need."`
	Approvals  safetycmd.ApprovalsCmd  `cmd:"" group:"safety" help:"Show who is approved. Coordinators can also require approval and choose the checks."`
	Incident   safetycmd.IncidentCmd   `cmd:"" group:"safety" help:"Report a problem, or read and manage incidents."`
	Placements safetycmd.PlacementsCmd `cmd:"" group:"safety" help:"Stop or resume placements with a host or volunteer."`
	Feedback   staycmd.FeedbackCmd     `cmd:"" group:"safety" help:"Record or show what a guest or host says about a stay."`

	Report struct {
		Board  reportcmd.BoardCmd      `cmd:"" help:"Create a board paper on accommodation, savings, volunteer help, support, self-assessments and the action plan."`
		Nights reportcmd.NightsCmd     `cmd:"" help:"Report on how many nights of accommodation were provided."`
		Help   reportcmd.HelpReportCmd `cmd:"" help:"Report on pickups, buddies, mentoring and other help from volunteers."`
	} `cmd:"" group:"answer" help:"Report on accommodation and help from volunteers."`
	Cap           staycmd.CapCmd            `cmd:"" group:"answer" help:"Show or set the rent cap."`
	Members       admincmd.MembersCmd       `cmd:"" group:"answer" help:"List members, their computers and the people who have been invited."`
	Member        admincmd.MemberCmd        `cmd:"" group:"answer" help:"Add people and change their roles."`
	Invite        admincmd.InviteCmd        `cmd:"" group:"answer" help:"Invite a new person, or add another computer for an existing member."`
	Revoke        admincmd.RevokeCmd        `cmd:"" group:"answer" help:"Remove a computer if it has been lost or its owner has left."`
	Recover       admincmd.RecoverCmd       `cmd:"" group:"answer" help:"Use the recovery file to become a Settle registrar (who manages access), if your system no longer has a registrar."`
	Audit         safetycmd.AuditCmd        `cmd:"" group:"answer" help:"Show or export the access log, which lists changes to access, erasures and exports of personal details."`
	Organisations admincmd.OrganisationsCmd `cmd:"" group:"answer" help:"List the organisations in the system."`
	Employer      admincmd.EmployerCmd      `cmd:"" group:"answer" help:"Add an employer to the system."`
	Workplaces    admincmd.WorkplacesCmd    `cmd:"" group:"answer" help:"List hospitals and other workplaces, starting with local ones."`
	Workplace     admincmd.WorkplaceCmd     `cmd:"" group:"answer" help:"Add or correct a workplace."`
	Area          staycmd.AreaCmd           `cmd:"" group:"answer" help:"Show, correct or check the rental area for a postcode."`
	Retention     safetycmd.RetentionCmd    `cmd:"" group:"answer" help:"Show or set how long an organisation keeps the details of its arrivals."`

	Guardian safetycmd.GuardianCmd `cmd:"" group:"speakup" help:"Show your Freedom to Speak Up guardian. If you are a guardian, you can also enter your details."`
	Concern  safetycmd.ConcernCmd  `cmd:"" group:"speakup" help:"Raise a concern with a guardian in confidence, or read and reply to concerns."`

	Cover   reportcmd.CoverCmd   `cmd:"" group:"progress" help:"Compare the support that each organisation offers and how much support it has provided."`
	Assess  reportcmd.AssessCmd  `cmd:"" group:"progress" help:"Show or complete an organisation's self-assessment."`
	Pledge  reportcmd.PledgeCmd  `cmd:"" group:"progress" help:"Show the action plan, and add or change pledges."`
	Figures reportcmd.FiguresCmd `cmd:"" group:"progress" help:"Show, enter or import yearly workforce figures."`

	Node  admincmd.NodeCmd  `cmd:"" group:"connect" help:"Keep this computer connected to the other computers until you stop the command."`
	Mail  admincmd.MailCmd  `cmd:"" group:"connect" help:"Send a test email through your trust’s mail server (relay), or choose who is emailed guests’ details."`
	Sync  admincmd.SyncCmd  `cmd:"" group:"connect" help:"Share changes with other computers until this one is up to date."`
	Peers admincmd.PeersCmd `cmd:"" group:"connect" help:"List the other computers and whether each was up to date when it last connected."`

	Export importcmd.ExportCmd `cmd:"" group:"connect" help:"Save rooms, arrivals, offers and, with --all, stays and people as files that another Settle system can import."`

	Folder struct {
		Use  admincmd.FolderUseCmd  `cmd:"" help:"Start sharing changes through a folder. Each colleague must choose the same one."`
		Stop admincmd.FolderStopCmd `cmd:"" help:"Stop using the shared folder on this computer."`
	} `cmd:"" group:"connect" help:"Share changes through a folder that Teams, OneDrive, Syncthing or a network drive gives to everyone."`

	Bundle struct {
		Export admincmd.BundleExportCmd `cmd:"" help:"Save a transfer file with this computer’s records, or only the changes another computer is missing. A host or volunteer only gets their own records from it."`
		Import admincmd.BundleImportCmd `cmd:"" help:"Import new changes from a transfer file."`
	} `cmd:"" group:"connect" help:"Share data in transfer files, by email, Teams or USB stick."`

	Digest     admincmd.DigestCmd     `cmd:"" group:"keep" help:"Print a code (hash) for comparing data. Computers with the same data and version show the same code. A host or volunteer only has their own records, so their code is different."`
	Verify     admincmd.VerifyCmd     `cmd:"" group:"keep" help:"Check the database, change history, signatures and records for damage."`
	Backup     admincmd.BackupCmd     `cmd:"" group:"keep" help:"Back up this computer's data to one file, or choose a folder for automatic backups. You do not need to close Settle first."`
	Status     admincmd.StatusCmd     `cmd:"" group:"keep" help:"Show a summary of this computer's data, including any changes waiting to be shared."`
	Passphrase admincmd.PassphraseCmd `cmd:"" group:"keep" help:"Protect this computer's security key with a passphrase, or remove the passphrase."`
	Renew      admincmd.RenewCmd      `cmd:"" group:"keep" help:"Give this computer a new security key. You may need one if its clock was set to a future date by mistake."`
	Keeper     staycmd.KeeperCmd      `cmd:"" group:"keep" help:"Show or change which computer manages a room's calendar or an offer."`

	Help       helpCmd       `cmd:"" group:"shell" help:"Show help for a command, such as settlectl help book request."`
	Release    versionCmd    `cmd:"" name:"version" group:"shell" help:"Show the version number."`
	Completion completionCmd `cmd:"" group:"shell" help:"Print a tab completion script for bash, zsh or fish."`
	Complete   completeCmd   `cmd:"" name:"_complete" group:"shell" hidden:"" passthrough:"" help:"Print the possible completions for a command."`
	Man        manCmd        `cmd:"" group:"shell" help:"Print the manual page."`
}

// groups are the headings of the help.
var groups = []kong.Group{
	{Key: "begin", Title: "Getting started"},
	{Key: "work", Title: "Rooms, arrivals and bookings"},
	{Key: "host", Title: "For hosts"},
	{Key: "welcome", Title: "Volunteers and support for arrivals"},
	{Key: "safety", Title: "Keeping guests safe"},
	{Key: "answer", Title: "Managing the system"},
	{Key: "speakup", Title: "Speak up"},
	{Key: "progress", Title: "Progress"},
	{Key: "connect", Title: "Sharing with other computers"},
	{Key: "keep", Title: "Looking after your data"},
	{Key: "shell", Title: "Shell tools"},
}

const description = "Settle helps you find fairly priced rooms and volunteer support for colleagues from overseas. " +
	"With settlectl, you can do most of the desktop app's tasks from a terminal or script."
