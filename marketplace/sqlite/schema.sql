-- The projections: tables that are made from the log alone and never depend on the time of day. Edit this file in
-- place. A data file with another schema drops these tables and folds the log again (see file_migrate.go).
--
-- An aggregate's row has the aggregate's number as its key. Columns named "entry" or "…_entry" hold the row of an entry.
-- There are no foreign keys: a fold replaces all rows of an aggregate, and a rebuild is eight times as fast without them.
-- Indexes avoid ids, which are hashes and scatter a catch-up's writes. Those of rooms keep them, for pages far down a list.
-- Bookings and arrivals have no index by organisation: it costs writes more than it saves reads.

-- Log entries that this device needs before it starts as the keeper of a room or offer.
CREATE TABLE awaited (
    subject BLOB    NOT NULL CHECK (length(subject) = 16),
    device  BLOB    NOT NULL CHECK (length(device) = 32),
    seq     INTEGER NOT NULL, -- the last entry of that log that must be here
    PRIMARY KEY (subject, device)
) STRICT, WITHOUT ROWID;

-- Members.
CREATE TABLE person (
    id         BLOB    NOT NULL PRIMARY KEY, -- 16 bytes
    sum        BLOB    NOT NULL, -- hash of the row, so that an unchanged row is not written again
    org        TEXT    NOT NULL,
    roles      INTEGER NOT NULL,
    name_entry INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- Versions of the cap policy.
CREATE TABLE cap (
    entry    INTEGER NOT NULL PRIMARY KEY, -- the entry that set it
    percent  INTEGER NOT NULL,
    starts   INTEGER NOT NULL,
    services TEXT    NOT NULL DEFAULT '' -- the sums and scope that its rows of cap_area were made with
) STRICT;

-- The greatest weekly rent of an area under one version of the policy, for each set of services.
CREATE TABLE cap_area (
    cap      INTEGER NOT NULL,
    area     TEXT    NOT NULL,
    included INTEGER NOT NULL,
    most     INTEGER NOT NULL, -- pence a week
    exempts  INTEGER NOT NULL, -- core.Cap.HomesOnly
    PRIMARY KEY (cap, area, included)
) STRICT, WITHOUT ROWID;

-- Homes. Here and below, rows refer to other records by 16-byte id, because those may arrive later.
CREATE TABLE home (
    home         INTEGER PRIMARY KEY,
    id           BLOB    NOT NULL,
    host         BLOB,             -- NULL when an organisation offers it
    owner        BLOB,             -- the member for whom leads manage it
    org          TEXT    NOT NULL,
    house        BLOB,             -- NULL unless its host has moved house
    lodger_limit INTEGER NOT NULL,
    allowance    INTEGER NOT NULL, -- pence a tax year
    last_entry   INTEGER NOT NULL  -- its private part holds the address
) STRICT;
CREATE INDEX home_owner ON home (owner) WHERE owner IS NOT NULL;
CREATE INDEX home_moved ON home (id, house) WHERE house IS NOT NULL;
CREATE INDEX home_host ON home (host) WHERE host IS NOT NULL;

-- Rooms, with what lists need.
CREATE TABLE room (
    room          INTEGER PRIMARY KEY,
    id            BLOB    NOT NULL,
    sum           BLOB    NOT NULL,
    ranges_sum    BLOB    NOT NULL, -- of its rows in block and busy
    home          BLOB,
    host          BLOB,             -- NULL while nobody has claimed it, or for an organisation's room
    owner         BLOB,             -- the member for whom leads manage it
    host_org      TEXT    NOT NULL,
    supply        INTEGER NOT NULL,
    outcode       TEXT    NOT NULL,
    lat           INTEGER NOT NULL, -- hundredths of a degree
    lon           INTEGER NOT NULL,
    area          TEXT    NOT NULL,
    bed           INTEGER NOT NULL,
    bathroom      INTEGER NOT NULL,
    shared        INTEGER NOT NULL,
    features      INTEGER NOT NULL,
    guests        INTEGER NOT NULL, -- at least 1
    min_nights    INTEGER NOT NULL, -- 0: no minimum
    max_nights    INTEGER NOT NULL, -- 0: no maximum
    notice_days   INTEGER NOT NULL,
    gap_days      INTEGER NOT NULL,
    week          INTEGER NOT NULL, -- pence
    state         INTEGER NOT NULL, -- as stored, never lapsed
    lapses        INTEGER NOT NULL, -- a live room needs reconfirming from this date on
    pending       INTEGER NOT NULL,
    photo         BLOB,             -- the first
    text_entry    INTEGER NOT NULL,
    sealed        TEXT    NOT NULL, -- the entries whose private parts may hold sealed fields, oldest first, as a JSON list
    import_key    BLOB,
    host_left     INTEGER NOT NULL DEFAULT 0, -- the host is no longer a member or a host
    included      INTEGER NOT NULL DEFAULT 0, -- rooms.PricedServices
    checked_until INTEGER NOT NULL DEFAULT 0,
    safety_dated  INTEGER NOT NULL DEFAULT 0,
    household_entry INTEGER NOT NULL DEFAULT 0,
    adults        INTEGER NOT NULL DEFAULT 0, -- who live in the home
    children      INTEGER NOT NULL DEFAULT 0,
    commutes      TEXT    NOT NULL DEFAULT '', -- as a JSON list, if there are any
    offered_at    INTEGER NOT NULL DEFAULT 0, -- when its host sent it to their trust
    rehosted      INTEGER NOT NULL DEFAULT 0, -- see Room.HasFormerHost
    keeper        BLOB              -- the keeping device's key
) STRICT;
CREATE INDEX room_home ON room (home) WHERE home IS NOT NULL;
CREATE INDEX room_owner ON room (owner) WHERE owner IS NOT NULL;
CREATE INDEX room_host ON room (host) WHERE host IS NOT NULL;
CREATE INDEX room_host_org ON room (host_org, outcode, week, id);
CREATE INDEX room_import ON room (import_key) WHERE import_key IS NOT NULL;
CREATE INDEX room_lapses ON room (state, lapses);
CREATE INDEX room_list ON room (outcode, week, id);
CREATE INDEX room_offered ON room (offered_at) WHERE offered_at > 0;
CREATE INDEX room_pending ON room (host_org) WHERE pending = 1;
CREATE INDEX room_rent ON room (area, included, week) WHERE state = {room: live};
CREATE INDEX room_area ON room (outcode, area);
CREATE INDEX room_checked ON room (checked_until) WHERE checked_until > 0;

-- The photos of rooms.
CREATE TABLE photo (
    room INTEGER NOT NULL,
    blob BLOB    NOT NULL,
    PRIMARY KEY (room, blob)
) STRICT, WITHOUT ROWID;
CREATE INDEX photo_blob ON photo (blob);

-- Nights that the keeper blocked, as the calendar shows them.
CREATE TABLE block (
    room   INTEGER NOT NULL,
    starts INTEGER NOT NULL,
    ends   INTEGER NOT NULL, -- not included
    PRIMARY KEY (room, starts)
) STRICT, WITHOUT ROWID;

-- Nights closed to new stays: blocks, and bookings with the room's gap on both sides. A room's ranges neither overlap
-- nor touch, so the last one that starts before a stay's end decides whether it is free.
CREATE TABLE busy (
    room   INTEGER NOT NULL,
    starts INTEGER NOT NULL,
    ends   INTEGER NOT NULL,
    PRIMARY KEY (room, starts)
) STRICT, WITHOUT ROWID;

-- Nights that an undone departure is waiting for, with the room's gap. They are not in busy, because the wait expires.
CREATE TABLE reopening (
    room   INTEGER NOT NULL,
    starts INTEGER NOT NULL,
    ends   INTEGER NOT NULL,
    until  INTEGER NOT NULL, -- the last day of the wait
    PRIMARY KEY (room, starts, ends, until)
) STRICT, WITHOUT ROWID;

-- The search index: live rooms by position, with every filter column. tie is the start of the room's id, which orders
-- equal rents the same way on every device.
CREATE TABLE spot (
    cell        INTEGER NOT NULL, -- see spotCell
    week        INTEGER NOT NULL,
    tie         INTEGER NOT NULL,
    room        INTEGER NOT NULL,
    features    INTEGER NOT NULL,
    lapses      INTEGER NOT NULL,
    guests      INTEGER NOT NULL,
    bathroom    INTEGER NOT NULL,
    supply      INTEGER NOT NULL,
    min_nights  INTEGER NOT NULL,
    max_nights  INTEGER NOT NULL, -- at least min_nights; very large for no maximum
    notice_days INTEGER NOT NULL,
    host_org    TEXT    NOT NULL,
    area        TEXT    NOT NULL,
    PRIMARY KEY (cell, week, tie, room)
) STRICT, WITHOUT ROWID;
CREATE INDEX spot_week ON spot (week, tie, room, features, lapses, guests, bathroom, supply, min_nights, max_nights, notice_days, host_org, area);

-- Cells with listed rooms. A search skips a cell by its lowest rent and its feature pairs (see featurePairs).
CREATE TABLE cell (
    lat    INTEGER NOT NULL,
    lon    INTEGER NOT NULL,
    rooms  INTEGER NOT NULL,
    least  INTEGER NOT NULL, -- pence a week
    pairs0 INTEGER NOT NULL, -- 64 pairs each, as bits
    pairs1 INTEGER NOT NULL,
    pairs2 INTEGER NOT NULL,
    pairs3 INTEGER NOT NULL,
    counts BLOB    NOT NULL, -- how many rooms have each pair, as varints
    PRIMARY KEY (lat, lon)
) STRICT, WITHOUT ROWID;

-- Bookings.
CREATE TABLE booking (
    booking     INTEGER PRIMARY KEY,
    id          BLOB    NOT NULL UNIQUE,
    sum         BLOB    NOT NULL, -- of the row and its child rows
    room        INTEGER NOT NULL,
    began_entry INTEGER NOT NULL, -- its private part holds the names
    host        BLOB,
    owner       BLOB,             -- the room's
    host_org    TEXT    NOT NULL,
    guest_org   TEXT    NOT NULL,
    staff_group TEXT    NOT NULL, -- of the first of the party
    lead        BLOB    NOT NULL,
    arrival     BLOB    NOT NULL, -- the first who is still on it
    people      INTEGER NOT NULL, -- who are still on it
    guests_at   INTEGER NOT NULL, -- when someone other than the host last changed who is; else 0
    rent_at     INTEGER NOT NULL, -- when a new rent took effect
    site        TEXT    NOT NULL DEFAULT '', -- the first guest's workplace, when a lead chose the room
    corrected_at INTEGER NOT NULL, -- see Corrections.NightsAt
    reinstated_until INTEGER NOT NULL, -- see Room.ReinstatedUntil
    room_changed INTEGER NOT NULL, -- its size or features, since a lead chose it
    disputed    INTEGER NOT NULL, -- see Booking.Dispute
    arrival_put_off INTEGER NOT NULL, -- see Booking.ArrivalWasPutOff
    starts      INTEGER NOT NULL,
    ends        INTEGER NOT NULL,
    week        INTEGER NOT NULL,
    state       INTEGER NOT NULL, -- as the entries say, never expired
    deadline    INTEGER NOT NULL, -- a request or an acceptance expires after this instant; else 0
    held_from   INTEGER NOT NULL, -- the nights that the keeper holds for it; 0 when none
    held_to     INTEGER NOT NULL,
    arrived_on  INTEGER NOT NULL,
    left_on     INTEGER NOT NULL,
    rtr_seen    INTEGER NOT NULL,
    via         INTEGER NOT NULL DEFAULT 0, -- how the host consented
    ended_by    INTEGER NOT NULL DEFAULT 0, -- the side
    reason      INTEGER NOT NULL DEFAULT 0,
    ended_at    INTEGER NOT NULL DEFAULT 0,
    news_at     INTEGER NOT NULL DEFAULT 0, -- when it last ended or its stay was noted
    varied_at   INTEGER NOT NULL DEFAULT 0, -- see variedAt
    consent_at  INTEGER NOT NULL DEFAULT 0, -- of a consent that waits for the keeper
    calendar_at INTEGER NOT NULL DEFAULT 0, -- see Booking.PendingDates
    asked_at    INTEGER NOT NULL,
    accepted_at INTEGER NOT NULL,
    confirmed_at INTEGER NOT NULL,
    way_in_at   INTEGER NOT NULL, -- when the address was last sent after the yes
    rtr_on      INTEGER           -- earliest right to rent check that counts; 0: an adult has none; NULL: none needed
) STRICT;
CREATE INDEX booking_room ON booking (room, starts);
CREATE INDEX booking_held ON booking (held_to, held_from, room) WHERE held_to > 0;
CREATE INDEX booking_list ON booking (starts);
CREATE INDEX booking_state ON booking (state, starts);
CREATE INDEX booking_host_away ON booking (ends) WHERE reason IN ({reason: host_unwell, home_repairs, host_unavailable});
CREATE INDEX booking_unsafe ON booking (ended_at) WHERE reason = {reason: safety}; -- only older versions write it
CREATE INDEX booking_calendar ON booking (ends) WHERE calendar_at > 0;
CREATE INDEX booking_disputed ON booking (arrived_on) WHERE disputed;
CREATE INDEX booking_varied ON booking (varied_at) WHERE varied_at > 0;
CREATE INDEX booking_news ON booking (news_at) WHERE news_at > 0;

-- The arrivals of a booking's party.
CREATE TABLE booking_person (
    arrival BLOB    NOT NULL,
    booking INTEGER NOT NULL,
    place   INTEGER NOT NULL, -- 0 is the one who leads the party
    left_on INTEGER,          -- NULL while they are on the booking; 0 if they never stayed
    own_home INTEGER NOT NULL, -- they left for one
    first_left INTEGER NOT NULL, -- see Booking.FirstDeparture
    PRIMARY KEY (arrival, booking)
) STRICT, WITHOUT ROWID;
CREATE INDEX booking_person_booking ON booking_person (booking, place);

-- Proposed changes of dates or rent.
CREATE TABLE change (
    id       BLOB    NOT NULL PRIMARY KEY,
    booking  INTEGER NOT NULL,
    side     INTEGER NOT NULL, -- who proposed it
    starts   INTEGER NOT NULL,
    ends     INTEGER NOT NULL,
    week     INTEGER NOT NULL,
    rent_from INTEGER NOT NULL, -- see BookingChange.RentFrom
    state    INTEGER NOT NULL, -- as the entries say, never lapsed
    deadline INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE INDEX change_booking ON change (booking);

-- The ledger's input for each room with nights, packed into one column (see packStays). A report reads every stay, and
-- reading twenty separate columns costs five times as much.
CREATE TABLE stay (
    room      INTEGER NOT NULL PRIMARY KEY,
    held_from INTEGER NOT NULL, -- the first night of all that are held, and the day after the last
    held_to   INTEGER NOT NULL,
    bookings  INTEGER NOT NULL,
    packed    BLOB    NOT NULL
) STRICT;

-- Arrivals. Names, contacts and flights are sealed: a row only names the entry that holds them.
CREATE TABLE arrival (
    arrival       INTEGER PRIMARY KEY,
    id            BLOB    NOT NULL,
    org           TEXT    NOT NULL,
    site          TEXT    NOT NULL,
    staff_group   TEXT    NOT NULL,
    route         INTEGER NOT NULL,
    at            INTEGER NOT NULL, -- instant
    airport       TEXT    NOT NULL,
    nights        INTEGER NOT NULL,
    needs         INTEGER NOT NULL,
    budget        INTEGER NOT NULL, -- pence a week; 0: not said
    closed        INTEGER NOT NULL,
    last_entry    INTEGER NOT NULL,
    import_key    BLOB,
    lands_since   INTEGER NOT NULL DEFAULT 0,
    lead          BLOB,
    pastoral      BLOB,
    begun         INTEGER NOT NULL, -- something of the journey is written
    airport_since INTEGER NOT NULL DEFAULT 0,
    elsewhere     INTEGER NOT NULL DEFAULT 0, -- Arrival.ElsewhereFrom
    home_from     INTEGER NOT NULL DEFAULT 0, -- this and the next 2: Arrival.Housing
    lost_from     INTEGER NOT NULL DEFAULT 0,
    looking_at    INTEGER NOT NULL DEFAULT 0,
    joined_to     BLOB,                       -- the record that it was merged into
    alias_entry   INTEGER NOT NULL DEFAULT 0,
    arranged      TEXT    NOT NULL DEFAULT '' -- gaps arranged outside Settle, a line each: kind, first day, end
) STRICT;
CREATE INDEX arrival_import ON arrival (import_key) WHERE import_key IS NOT NULL;
CREATE INDEX arrival_pastoral ON arrival (pastoral) WHERE pastoral IS NOT NULL;
CREATE INDEX arrival_joined ON arrival (joined_to) WHERE joined_to IS NOT NULL;
CREATE INDEX arrival_list ON arrival (at);

-- The entries that change a guest's own columns. See guests.IsOwnColumns.
CREATE TABLE own_columns (
    arrival INTEGER NOT NULL,
    entry   INTEGER NOT NULL,
    PRIMARY KEY (arrival, entry)
) STRICT, WITHOUT ROWID;

-- The entries about arrivals that belong in the access log. See accesslog.IsAboutArrival.
CREATE TABLE arrival_access (
    arrival INTEGER NOT NULL,
    entry   INTEGER NOT NULL,
    org     TEXT    NOT NULL,
    PRIMARY KEY (arrival, entry)
) STRICT, WITHOUT ROWID;

-- Arrivals that have changed organisation, or are about to.
CREATE TABLE arrival_move (
    arrival   INTEGER PRIMARY KEY,
    asked_for TEXT    NOT NULL, -- the organisation in a request that is waiting
    at        INTEGER NOT NULL  -- of the last move; 0 if there was none
) STRICT;

-- Arrivals for whom hosts are or were asked in turn.
CREATE TABLE call (
    arrival INTEGER PRIMARY KEY,
    open    INTEGER NOT NULL,
    wake    INTEGER -- this device's own reminder of its duty: 0 after a change, an instant, or NULL for none
) STRICT;
CREATE INDEX call_wake ON call (wake) WHERE wake IS NOT NULL;

-- Edits that were overwritten by somebody who had not seen them.
CREATE TABLE replaced (
    record INTEGER NOT NULL,
    place  INTEGER NOT NULL,
    whose  BLOB    NOT NULL,
    writer BLOB    NOT NULL, -- of the later change
    at     INTEGER NOT NULL,
    what   TEXT    NOT NULL,
    PRIMARY KEY (record, place)
) STRICT, WITHOUT ROWID;

-- Fields of an arrival that are held outside its last entry, after concurrent edits.
CREATE TABLE apart (
    last  INTEGER NOT NULL, -- the arrival's last entry
    field INTEGER NOT NULL,
    entry INTEGER NOT NULL,
    PRIMARY KEY (last, field)
) STRICT, WITHOUT ROWID;

-- Volunteers' offers.
CREATE TABLE offer (
    offer          INTEGER PRIMARY KEY,
    id             BLOB    NOT NULL,
    kind           INTEGER NOT NULL,
    volunteer      BLOB    NOT NULL,
    org            TEXT    NOT NULL,
    languages      TEXT    NOT NULL, -- each between commas: ",ml,hi,"
    outcodes       TEXT    NOT NULL,
    airports       TEXT    NOT NULL,
    days           INTEGER NOT NULL,
    capacity       INTEGER NOT NULL,
    starts         INTEGER NOT NULL,
    until          INTEGER NOT NULL, -- the last day
    state          INTEGER NOT NULL, -- as stored, never full or lapsed
    lapses         INTEGER NOT NULL, -- an open offer needs reconfirming from this date on
    taken          INTEGER NOT NULL, -- pairings that take capacity
    text_entry     INTEGER NOT NULL,
    import_key     BLOB,
    volunteer_left INTEGER NOT NULL DEFAULT 0,
    note_entry     INTEGER NOT NULL DEFAULT 0,
    keeper         BLOB              -- the keeping device's key
) STRICT;
CREATE INDEX offer_import ON offer (import_key) WHERE import_key IS NOT NULL;
CREATE INDEX offer_kind ON offer (kind, id);
CREATE INDEX offer_volunteer ON offer (volunteer);

-- Pairings of an offer with an arrival.
CREATE TABLE pairing (
    pairing     INTEGER PRIMARY KEY,
    id          BLOB    NOT NULL UNIQUE,
    offer       INTEGER NOT NULL,
    asked_entry INTEGER NOT NULL, -- its private part holds names and flight
    arrival     BLOB    NOT NULL,
    guest_org   TEXT    NOT NULL,
    lead        BLOB    NOT NULL,
    at          INTEGER NOT NULL, -- one-off kinds: when; else 0
    deadline    INTEGER NOT NULL, -- a request expires after this instant
    state       INTEGER NOT NULL, -- as the entries say, never expired
    reason      INTEGER NOT NULL,
    finished_on INTEGER NOT NULL,
    asked_at    INTEGER NOT NULL,
    answered_at INTEGER NOT NULL,
    ended_by    INTEGER NOT NULL DEFAULT 0,
    called_off  INTEGER NOT NULL DEFAULT 0, -- when the lead took back what was accepted
    consent_at  INTEGER NOT NULL,
    stopped_at  INTEGER NOT NULL, -- the greatest instant where the volunteer has left
    noted_at    INTEGER NOT NULL,
    details     TEXT    NOT NULL  -- JSON array of entries
) STRICT;
CREATE INDEX pairing_stopped ON pairing (stopped_at) WHERE stopped_at > 0;
CREATE INDEX pairing_noted ON pairing (noted_at) WHERE noted_at > 0;
CREATE INDEX pairing_consented ON pairing (deadline) WHERE consent_at > 0 AND state = {pairing: asked};
CREATE INDEX pairing_offer ON pairing (offer);
CREATE INDEX pairing_arrival ON pairing (arrival);
CREATE INDEX pairing_guest_org ON pairing (guest_org);

-- The latest call for each kind of help that an arrival or colleague needs.
CREATE TABLE help_call (
    arrival BLOB    NOT NULL,
    kind    INTEGER NOT NULL,
    org     TEXT    NOT NULL,
    hours   INTEGER NOT NULL,
    open    INTEGER NOT NULL,
    at      INTEGER NOT NULL, -- of its last entry
    PRIMARY KEY (arrival, kind)
) STRICT, WITHOUT ROWID;

-- This device's own reminders about those calls. See call.wake.
CREATE TABLE help_due (
    arrival BLOB PRIMARY KEY,
    wake    INTEGER
) STRICT, WITHOUT ROWID;
CREATE INDEX help_due_wake ON help_due (wake) WHERE wake IS NOT NULL;

-- Open records of colleagues who already live here. They have no row in arrival.
CREATE TABLE colleague (
    id BLOB PRIMARY KEY
) STRICT, WITHOUT ROWID;

-- Statements that describe a volunteer.
CREATE TABLE volunteer (
    statement INTEGER PRIMARY KEY,
    person    BLOB    NOT NULL,
    entry     INTEGER NOT NULL
) STRICT;
CREATE INDEX volunteer_person ON volunteer (person);

-- Statements of how to reach a member.
CREATE TABLE member_contact (
    statement INTEGER PRIMARY KEY,
    person    BLOB    NOT NULL,
    entry     INTEGER NOT NULL
) STRICT;
CREATE INDEX member_contact_person ON member_contact (person);

-- Statements that a member's details are erased.
CREATE TABLE member_erased (
    statement INTEGER PRIMARY KEY,
    person    BLOB    NOT NULL,
    entry     INTEGER NOT NULL
) STRICT;

-- Logged contacts of a pairing.
CREATE TABLE contact (
    pairing  INTEGER NOT NULL,
    place    INTEGER NOT NULL,
    happened INTEGER NOT NULL, -- date
    how      INTEGER NOT NULL,
    PRIMARY KEY (pairing, place)
) STRICT, WITHOUT ROWID;

-- Statements that somebody was emailed or phoned.
CREATE TABLE notice (
    statement INTEGER PRIMARY KEY,
    about     BLOB    NOT NULL,
    person    BLOB    NOT NULL,
    kind      TEXT    NOT NULL,
    cause     INTEGER NOT NULL,
    reminder  INTEGER NOT NULL,
    outcome   INTEGER NOT NULL,
    address   BLOB    NOT NULL, -- the id of the statement that holds it
    author    BLOB    NOT NULL, -- a device's key
    at        INTEGER NOT NULL
) STRICT;
CREATE INDEX notice_about ON notice (about);
CREATE INDEX notice_refused ON notice (address) WHERE outcome = {notice: refused};

-- Statements that announce a message about a booking, and that someone has read one.
CREATE TABLE message (
    statement    INTEGER PRIMARY KEY,
    id           BLOB    NOT NULL,
    booking      BLOB    NOT NULL,
    side         INTEGER NOT NULL, -- whom it is for
    letter_entry INTEGER NOT NULL,
    at           INTEGER NOT NULL
) STRICT;
CREATE INDEX message_booking ON message (booking);
CREATE TABLE message_read (
    statement INTEGER PRIMARY KEY,
    message   BLOB    NOT NULL,
    reader    BLOB    NOT NULL,
    for_team  INTEGER NOT NULL
) STRICT;
CREATE INDEX message_read_message ON message_read (message);

-- Statements that seal a lead's or guest's details to the host or volunteer of a booking or pairing.
CREATE TABLE shared_contact (
    statement INTEGER PRIMARY KEY,
    about     BLOB    NOT NULL,
    person    BLOB    NOT NULL, -- the lead or the arrival
    source    BLOB    NOT NULL, -- the id of the entry that it copies
    computers INTEGER NOT NULL,
    entry     INTEGER NOT NULL
) STRICT;
CREATE INDEX shared_contact_person ON shared_contact (person, about);

-- Letters. Their topic is sealed, so threads are built in memory.
CREATE TABLE letter (
    letter INTEGER PRIMARY KEY,
    id     BLOB    NOT NULL,
    entry  INTEGER NOT NULL,
    at     INTEGER NOT NULL  -- instant
) STRICT;

-- What is missing or wrong in newcomers' plans (see GapsOf). Each transaction recomputes the arrivals that it touched,
-- and queries filter by the current time. The smallest and largest instants mean no limit.
CREATE TABLE gap (
    arrival INTEGER NOT NULL,
    place   INTEGER NOT NULL,
    org     TEXT    NOT NULL,
    kind    INTEGER NOT NULL,
    cause   INTEGER NOT NULL,
    about   BLOB,             -- the booking or pairing
    starts  INTEGER NOT NULL, -- nights
    ends    INTEGER NOT NULL,
    every   INTEGER NOT NULL, -- no night at all has a bed
    holds   INTEGER NOT NULL, -- the gap exists from holds until held
    held    INTEGER NOT NULL,
    shows   INTEGER NOT NULL, -- it needs attention from shows until shown
    shown   INTEGER NOT NULL,
    PRIMARY KEY (arrival, place)
) STRICT, WITHOUT ROWID;
CREATE INDEX gap_shown ON gap (shown);

-- The statements of package safety. Whom a stop or an incident is about is sealed.
CREATE TABLE safety (
    statement INTEGER PRIMARY KEY,
    list      INTEGER NOT NULL, -- see command.SafetyKey
    about     BLOB    NOT NULL,
    entry     INTEGER NOT NULL
) STRICT;
CREATE INDEX safety_about ON safety (list, about);

-- This device's revision at which that table last changed, apart from answers. Readers cache by it.
CREATE TABLE safety_revision (
    one      INTEGER PRIMARY KEY CHECK (one = 1),
    revision INTEGER NOT NULL
) STRICT;

-- Statements in effect, superseded ones included. Their keys are in their entries.
CREATE TABLE statement (
    statement INTEGER PRIMARY KEY,
    id        BLOB    NOT NULL,
    kind      TEXT    NOT NULL,
    entry     INTEGER NOT NULL
) STRICT;
CREATE INDEX statement_kind ON statement (kind, entry);

-- Some statements in effect, under each record that they name. See recordsListedFor.
CREATE TABLE naming (
    statement INTEGER NOT NULL,
    record    BLOB    NOT NULL,
    kind      TEXT    NOT NULL,
    entry     INTEGER NOT NULL,
    PRIMARY KEY (statement, record)
) STRICT, WITHOUT ROWID;
CREATE INDEX naming_record ON naming (record, kind, entry);

-- The statements about which computers need upgrading.
CREATE TABLE version_seen (
    statement INTEGER PRIMARY KEY,
    device    BLOB    NOT NULL,
    outdated  INTEGER NOT NULL,
    clock     INTEGER NOT NULL
) STRICT;

-- How far sources have said that each partial computer holds each log.
CREATE TABLE delivered (
    statement INTEGER NOT NULL,
    log       BLOB    NOT NULL,
    device    BLOB    NOT NULL,
    seq       INTEGER NOT NULL,
    PRIMARY KEY (statement, log)
) STRICT, WITHOUT ROWID;
CREATE INDEX delivered_device ON delivered (device, log, seq);

-- The statements that link two bookings or two rooms, under each of the two.
CREATE TABLE link (
    record    BLOB NOT NULL,
    statement INTEGER NOT NULL,
    other     BLOB NOT NULL,
    kind      TEXT NOT NULL,
    entry     INTEGER NOT NULL,
    PRIMARY KEY (record, statement)
) STRICT, WITHOUT ROWID;

-- The statements that copy values for a host or volunteer, superseded ones included.
CREATE TABLE copied (
    statement INTEGER PRIMARY KEY,
    about     BLOB    NOT NULL, -- the booking or pairing
    kind      TEXT    NOT NULL,
    hours     INTEGER NOT NULL, -- PlanCopied.TurnHours
    entry     INTEGER NOT NULL
) STRICT;
CREATE INDEX copied_about ON copied (about, kind);

-- The entries that statements of kind entries.signed cover.
CREATE TABLE signed (
    entry     INTEGER NOT NULL,
    statement INTEGER NOT NULL,
    signer    INTEGER NOT NULL, -- a device's number
    PRIMARY KEY (entry, statement)
) STRICT, WITHOUT ROWID;

-- Statements, letters and entries of the system, under the records that may bring them to a partial computer. It is
-- empty on a partial computer. See own_copy_index.go.
CREATE TABLE mention (
    key   INTEGER NOT NULL,
    entry INTEGER NOT NULL,
    PRIMARY KEY (key, entry)
) STRICT, WITHOUT ROWID;
