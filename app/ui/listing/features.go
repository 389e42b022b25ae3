package listing

import (
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/marketplace"
)

var featureIcons = map[marketplace.Features]look.Icon{
	marketplace.Lock: look.IconLock, marketplace.Wifi: look.IconWifi, marketplace.Kitchen: look.IconKitchen, marketplace.Desk: look.IconDesk,
	marketplace.Washer: look.IconWasher, marketplace.Parking: look.IconParking, marketplace.Linen: look.IconLinen,
	marketplace.BusNearby: look.IconBus, marketplace.VegetarianKitchen: look.IconKitchen, marketplace.HalalKitchen: look.IconKitchen,
	marketplace.CouplesWelcome: look.IconPeople, marketplace.ChildrenWelcome: look.IconPeople, marketplace.WomenOnly: look.IconPeople,
	marketplace.WomenGuests: look.IconPeople,
}

// FeatureIcon returns the icon of a single feature; a tick where there is none of its own.
func FeatureIcon(f marketplace.Features) look.Icon {
	if icon, ok := featureIcons[f]; ok {
		return icon
	}
	return look.IconCheck
}

// FeatureLabel returns a single feature in everyday form.
func FeatureLabel(f marketplace.Features) string { return strings.Join(f.Labels(), ", ") }

// IncludedLabels lists what the rent includes, in everyday form.
func IncludedLabels(v marketplace.Included) []string { return v.Labels() }
