package demo

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/directory"
)

// directory schedules invented entries, with phone numbers from the range that is reserved for drama.
func (s *stage) directory() {
	s.listInDirectory("RA2", []directory.Details{
		{Category: directory.Event, Name: "Welcome tea for new colleagues", Date: s.date(-12), Times: "3pm to 5pm", Address: "Education centre"},
		{Category: directory.Event, Name: "Welcome tea for new colleagues", Date: s.date(16), Times: "3pm to 5pm", Address: "Education centre", Description: "Meet others who have just arrived. Families are welcome."},
		{Category: directory.Wellbeing, Name: "Staff counselling", Phone: "01632 960 114", Times: "Monday to Friday, 8am to 6pm", Description: "You can have up to " +
			"6 free sessions. We will not tell your manager."},
		{Category: directory.Network, Name: "International staff network", Email: "network@example.org", Times: "First Tuesday of the month, 1pm", Description: "Run by colleagues who trained outside the UK."},
		{Category: directory.Landlord, Name: "Tanyard Lane Lettings", Phone: "01632 960 552", Description: "Accepts a letter " +
			"from the trust instead of a reference from a UK landlord."},
		{Category: directory.Worship, Name: "Multi-faith prayer room", Address: "Level B, next to the lifts", Times: "Always open"},
	})
	s.listInDirectory("", []directory.Details{
		{Category: directory.Event, Name: "Finding your next home", Date: s.date(30), Times: "6pm", Address: "Online", Description: "A talk about deposits, references and guarantors."},
		{Category: directory.Coaching, Name: "Staff wellbeing coaches", Email: "coaching@example.org", Description: "Confidential sessions with a coach from another trust."},
		{Category: directory.Community, Name: "Wey Valley Malayali Families", Website: "families.example.org", Description: "Shared meals, Onam celebrations and Malayalam classes for children."},
	})
}

func (s *stage) listInDirectory(org string, all []directory.Details) {
	s.on(-30, 11, func() error {
		d, err := s.founder.store.Directory(s.ctx, org)
		if err != nil {
			return err
		}
		var batch command.Batch
		for _, details := range all {
			batch.Commands = append(batch.Commands, d.Save(directory.Item{Details: details}))
		}
		_, err = s.founder.store.Do(s.ctx, batch)
		return err
	})
}
