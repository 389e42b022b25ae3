-- Photos that an always-on computer has confirmed that it holds. Never replicated.
CREATE TABLE node_photo (
    blob   BLOB NOT NULL PRIMARY KEY,
    holder BLOB NOT NULL                   -- a device's key
) STRICT, WITHOUT ROWID;
