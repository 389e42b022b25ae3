-- Whose change of an arrival, a room, a home or an offer was replaced by somebody who had not seen it.
DROP TABLE replaced;
CREATE TABLE replaced (
    record INTEGER NOT NULL,
    place  INTEGER NOT NULL,
    whose  BLOB    NOT NULL,
    writer BLOB    NOT NULL, -- of the later change
    at     INTEGER NOT NULL,
    what   TEXT    NOT NULL,
    PRIMARY KEY (record, place)
) STRICT, WITHOUT ROWID;

ALTER TABLE offer ADD COLUMN note_entry INTEGER NOT NULL DEFAULT 0;
