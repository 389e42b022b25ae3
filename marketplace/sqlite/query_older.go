package sqlite

import (
	"context"

	"settle.example/settle/internal/feature/older"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/safetyrows"
	"settle.example/settle/marketplace/internal/taskrows"
)

// Announcements implements [older.Index].
func (x helpIndex) Announcements(device marketplace.DeviceID) ([]*marketplace.Entry, error) {
	return x.Listed(marketplace.SafetyKey{List: safetyrows.Updates, About: marketplace.ID(device[:])})
}

// HasStatement implements [older.Index].
func (x helpIndex) HasStatement(kind string) (bool, error) {
	return one(x.ctx, x.a, "SELECT 1 FROM statement WHERE kind = ? LIMIT 1", []any{kind}, nil)
}

// HasRoomForWomen implements [older.Index].
func (x helpIndex) HasRoomForWomen() (bool, error) {
	return one(x.ctx, x.a, `SELECT 1 FROM room INDEXED BY room_for_women
		WHERE features & {feature: women_guests} AND state = {room: live} LIMIT 1`, nil, nil)
}

// HasCommute implements [older.Index].
func (x helpIndex) HasCommute() (bool, error) {
	return one(x.ctx, x.a, "SELECT 1 FROM room INDEXED BY room_commutes WHERE commutes <> '' LIMIT 1", nil, nil)
}

// Covered implements [older.Index].
func (x helpIndex) Covered() ([]marketplace.ID, error) {
	return x.a.ids(x.ctx, `SELECT ifnull(host, owner) FROM room INDEXED BY room_covered WHERE covered
		UNION ALL SELECT volunteer FROM offer INDEXED BY offer_covered WHERE covered`)
}

// Repriced implements [older.Index].
func (x helpIndex) Repriced() ([]marketplace.ID, error) {
	return x.a.ids(x.ctx, "SELECT ifnull(host, owner) FROM booking WHERE repriced")
}

// CheckMisfiled implements [older.Index].
func (x helpIndex) CheckMisfiled() ([]marketplace.ID, error) {
	return x.a.ids(x.ctx, `SELECT ifnull(host, owner) FROM booking INDEXED BY booking_misfiled
		WHERE rtr_misfiled AND ends > ? AND rtr_on = 0`, x.a.today)
}

func (a *asking) readOlder(ctx context.Context, rows *taskrows.Rows) (err error) {
	if a.me.Roles.Has(marketplace.RoleLead | marketplace.RoleCoordinator) {
		rows.Older, err = older.Now(trialView{ctx, a})
	}
	return err
}
