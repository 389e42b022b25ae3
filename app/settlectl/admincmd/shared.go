package admincmd

import "settle.example/settle/app/settlectl/staycmd"

// ListingCmd is what a host does with their rooms.
type ListingCmd struct {
	Offer     staycmd.ListingOfferCmd     `cmd:"" help:"Send a short offer of a room in your home to your trust."`
	Checklist staycmd.ListingChecklistCmd `cmd:"" help:"Show what is left to do before your room's first guest."`
	Home      staycmd.HomeAddCmd          `cmd:"" help:"Add a home. Settle encrypts the address."`
	Address   staycmd.ListingAddressCmd   `cmd:"" help:"Add or change the address for a home, or for the rooms you choose."`
	Add       staycmd.ListingAddCmd       `cmd:"" help:"Offer a room in your own home, for your trust, or on behalf of a host who does not use Settle."`
	Price     staycmd.ListingPriceCmd     `cmd:"" help:"Set a room's rent, within the rent cap."`
	Area      staycmd.ListingAreaCmd      `cmd:"" help:"Change the rental area of a room."`
	Declare   staycmd.ListingDeclareCmd   `cmd:"" help:"Record the type of home a room is in, who lives there, permission to rent it out and the dates of safety checks."`
	Redact    staycmd.ListingRedactCmd    `cmd:"" help:"Remove addresses, contact details and door codes from the text of a listing."`
	Journey   staycmd.ListingJourneyCmd   `cmd:"" help:"Record how someone without a car would get from a room to work."`
	Block     staycmd.ListingBlockCmd     `cmd:"" help:"Block nights in a room's calendar."`
	Open      staycmd.ListingOpenCmd      `cmd:"" help:"Make blocked nights available again."`
	Instant   staycmd.ListingInstantCmd   `cmd:"" help:"Choose which requests are accepted automatically."`
	Moved     staycmd.ListingMovedCmd     `cmd:"" help:"Record that the address a room already has is another home, which needs its own visit and safety checks."`
	Reconfirm staycmd.ListingReconfirmCmd `cmd:"" help:"Confirm that a listing is still correct."`
	Claim     staycmd.ListingClaimCmd     `cmd:"" help:"Become the host of an imported room."`
	AddHost   staycmd.ListingAddHostCmd   `cmd:"" help:"Add the host of an emailed offer that a lead has saved."`
	Owner     listingOwnerCmd             `cmd:"" help:"Record the owner of a room that is managed by recruitment leads."`
	Live      staycmd.ListingLiveCmd      `cmd:"" help:"Publish a listing so that leads can find the room."`
	Pause     staycmd.ListingPauseCmd     `cmd:"" help:"Pause a listing to hide the room from searches for a while."`
	Retire    staycmd.ListingRetireCmd    `cmd:"" help:"End a listing."`
	Suspend   staycmd.ListingSuspendCmd   `cmd:"" help:"Suspend a listing. Only coordinators can do this."`
}
