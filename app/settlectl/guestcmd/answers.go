package guestcmd

import (
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// AnswersCmd shows and notes the questionnaire.
type AnswersCmd struct {
	arrivalArg
	Buddy      *string `enum:"yes,no" placeholder:"yes|no" help:"Whether they want a buddy."`
	Contact    *string `placeholder:"HOW" help:"How and when they like to be contacted."`
	HelpWith   *string `placeholder:"KIND,…" help:"The types of help they want: ${helps}. You can also use --help KIND,… for this."`
	MatchBy    *string `placeholder:"language,abroad" help:"What they would like to have in common with a volunteer. Enter language (speaks the same language), abroad (has also moved to the UK) or both, separated by a comma."`
	Motives    *string `placeholder:"TEXT" help:"Their reasons for coming to the UK."`
	Worries    *string `placeholder:"TEXT" help:"Anything they are worried about."`
	Companions *string `placeholder:"TEXT" help:"Who is coming with them, now or later."`
}

// RewriteHelpFlag rewrites "answers … --help KINDS" to --help-with. The parser keeps --help for itself.
func RewriteHelpFlag(args []string) []string {
	args = slices.Clone(args)
	for i := slices.Index(args, "answers"); i >= 0 && i < len(args); i++ {
		if strings.HasPrefix(args[i], "--help=") || args[i] == "--help" && i+1 < len(args) && !strings.HasPrefix(args[i+1], "-") {
			args[i] = strings.Replace(args[i], "--help", "--help-with", 1)
		}
	}
	return args
}

// Run notes what is given, and shows all answers.
func (c *AnswersCmd) Run(e *cli.Env) error {
	return withJourneys(e, []string{c.Arrival}, func(_ *sqlite.Store, j *arrivals.Journey) ([]command.Command, error) {
		record := arrivals.RecordAnswers{Arrival: j.Arrival, Texts: map[core.Field]string{}}
		for field, text := range map[core.Field]*string{
			core.FieldContactBy: c.Contact, core.FieldHelp: c.HelpWith, core.FieldMotives: c.Motives,
			core.FieldWorries: c.Worries, core.FieldCompanions: c.Companions, core.FieldMatchBy: c.MatchBy,
		} {
			if text != nil {
				record.Texts[field] = *text
			}
		}
		if c.Buddy != nil {
			record.Buddy = cli.EnumByName(*c.Buddy, core.WishNo)
		} else if len(record.Texts) == 0 {
			return nil, nil
		}
		return []command.Command{record}, nil
	}, func(j *arrivals.Journey) error {
		if !j.MayTick {
			e.Say("You can only see whether they want a buddy. Only leads at %s and the person giving pastoral support can "+
				"see the other answers.", j.Org)
		} else if !j.Confidant {
			e.Say("Some answers are private: their worries, their reasons for coming and who is coming with them. "+
				"Only leads at %s and the person giving pastoral support can see these.", j.Org)
		}
		if err := warnNotShared(e, j); err != nil {
			return err
		}
		a := j.Answers
		out := map[string]any{"arrival": cli.IDText(j.Arrival), "buddy": a.Buddy.String(), "help": cli.OrEmpty(a.Help())}
		for name, field := range map[string]core.Field{
			"contact": core.FieldContactBy, "motives": core.FieldMotives, "worries": core.FieldWorries, "companions": core.FieldCompanions,
			"match_by": core.FieldMatchBy,
		} {
			out[name] = a.Texts[field]
		}
		return e.Answer(out, func(p *cli.Paper) { cli.Pairs(p, a.Pairs()...) })
	})
}
