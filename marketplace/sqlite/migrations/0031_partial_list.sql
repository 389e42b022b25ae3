-- What each partial computer last said that it holds. Never replicated.
CREATE TABLE partial_list (
    device BLOB    NOT NULL PRIMARY KEY CHECK (length(device) = 32),
    made   INTEGER NOT NULL, -- by its clock, in Unix nanoseconds
    list   BLOB    NOT NULL  -- as sync/excerpt encodes it
) STRICT;
