package standing

import (
	"settle.example/settle/app/look"
	"settle.example/settle/marketplace/arrivals/travel"
)

// InNeed is the period of Gaps that lists only the people who need something now.
const InNeed = "now"

// TravelTag returns whether someone is ready to travel. The text is empty if the check does not apply.
func TravelTag(c travel.Check) (look.Tone, string) {
	switch {
	case !c.Applies:
		return look.Neutral, ""
	case c.IsReady():
		return look.Success, travel.Ready
	}
	return look.Warning, travel.NotReady
}
