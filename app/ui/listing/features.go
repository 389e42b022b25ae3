package listing

import (
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/marketplace/core"
)

var featureIcons = map[core.Features]look.Icon{
	core.Lock: look.IconLock, core.Wifi: look.IconWifi, core.Kitchen: look.IconKitchen, core.Desk: look.IconDesk,
	core.Washer: look.IconWasher, core.Parking: look.IconParking, core.Linen: look.IconLinen,
	core.BusNearby: look.IconBus, core.VegetarianKitchen: look.IconKitchen, core.HalalKitchen: look.IconKitchen,
	core.CouplesWelcome: look.IconPeople, core.ChildrenWelcome: look.IconPeople, core.WomenOnly: look.IconPeople,
	core.WomenGuests: look.IconPeople,
}

// FeatureIcon returns the icon of a single feature; a tick where there is none of its own.
func FeatureIcon(f core.Features) look.Icon {
	if icon, ok := featureIcons[f]; ok {
		return icon
	}
	return look.IconCheck
}

// FeatureLabel returns a single feature in everyday form.
func FeatureLabel(f core.Features) string { return strings.Join(f.Labels(), ", ") }

// IncludedLabels lists what the rent includes, in everyday form.
func IncludedLabels(v core.Included) []string { return v.Labels() }
