-- What is taken care of outside Settle, a line each: kind of gap, first day, end.
ALTER TABLE arrival ADD COLUMN arranged TEXT NOT NULL DEFAULT '';

-- When somebody last ended a booking or noted its stay.
ALTER TABLE booking ADD COLUMN news_at INTEGER NOT NULL DEFAULT 0;
ALTER TABLE booking ADD COLUMN consent_at INTEGER NOT NULL DEFAULT 0; -- of a yes that waits for the keeper
CREATE INDEX booking_news ON booking (news_at) WHERE news_at > 0;

ALTER TABLE pairing ADD COLUMN called_off INTEGER NOT NULL DEFAULT 0; -- when the lead took back what was accepted

ALTER TABLE room ADD COLUMN checked_until INTEGER NOT NULL DEFAULT 0;
CREATE INDEX room_checked ON room (checked_until) WHERE checked_until > 0;
