-- The cap depends on the services that a rent includes: marketplace.PricedServices.
ALTER TABLE room ADD COLUMN included INTEGER NOT NULL DEFAULT 0;
ALTER TABLE cap ADD COLUMN services TEXT NOT NULL DEFAULT ''; -- the sums that its rows of cap_area were made with

DROP TABLE cap_area;

-- The greatest weekly rent of an area under one version of the policy, for each set of services.
CREATE TABLE cap_area (
    cap      INTEGER NOT NULL,
    area     TEXT    NOT NULL,
    included INTEGER NOT NULL,
    most     INTEGER NOT NULL, -- pence a week
    PRIMARY KEY (cap, area, included)
) STRICT, WITHOUT ROWID;

DROP INDEX room_rent;
CREATE INDEX room_rent ON room (area, included, week) WHERE state = 1;
