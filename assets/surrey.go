package assets

import (
	"slices"
	"strings"

	"settle.example/settle/internal/measure"
)

// The first releases knew only Surrey. This file keeps what their systems, lists and programs rely on.

// SurreyBoard is the code of NHS Surrey and Sussex Integrated Care Board.
const SurreyBoard = "S9B9J"

// surreyOrganisations includes two trusts of a neighbouring board, because they serve Surrey too.
var surreyOrganisations = strings.Fields("QXU QNX QNQ D4U1Y S9B9J 92A RA2 RTK RTP RXX RVR RYD RDU NTV NDJ RAX RYR RDR RX2 RPC RXC")

// surreyOutcodes had a rental area in those releases.
var surreyOutcodes = strings.Fields(`
	BN1 BN2 BN3 BN11 BN12 BN13 BN14 BN20 BN21 BN22 BN23 CR0 CR2 CR3 CR5 CR6 CR7 CR8 GU1 GU2 GU3 GU4 GU5 GU6 GU7 GU8
	GU9 GU10 GU11 GU12 GU13 GU14 GU15 GU16 GU17 GU18 GU19 GU20 GU21 GU22 GU23 GU24 GU25 GU26 GU27 GU46 GU47 GU51
	GU52 KT1 KT2 KT3 KT4 KT5 KT6 KT7 KT8 KT9 KT10 KT11 KT12 KT13 KT14 KT15 KT16 KT17 KT18 KT19 KT20 KT21 KT22 KT23
	KT24 PO1 PO2 PO3 PO4 PO5 PO6 PO19 RG1 RG2 RG21 RG22 RG23 RG24 RG30 RH1 RH2 RH3 RH4 RH5 RH6 RH7 RH8 RH9 RH10
	RH11 RH12 RH13 RH19 SM1 SM2 SM5 SM6 SM7 SO22 SO23 TW15 TW16 TW17 TW18 TW19 TW20`)

// nearestSurreyArea returns the area of the nearest Surrey outcode within 12 km. It is often wrong, so it only stands in
// for an area that the cap does not include yet.
func (r *Reference) nearestSurreyArea(outcode string) (area string, ok bool) {
	home, placed := r.outcode(outcode)
	nearest := 12.0
	for _, code := range surreyOutcodes {
		other, _ := r.outcode(code)
		if km := measure.Kilometres(home.Lat, home.Lon, other.Lat, other.Lon); placed && km < nearest {
			area, nearest = r.guesses[code].Area, km
		}
	}
	return area, slices.Contains(r.local.CapAreas, area)
}
