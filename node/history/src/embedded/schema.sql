-- The tables of the embedded store. Times are milliseconds since 1970. `note` and `user` are encrypted.
CREATE TABLE store (realm BLOB NOT NULL, start BLOB) STRICT;
CREATE TABLE entries (
    place INTEGER PRIMARY KEY,
    seq INTEGER NOT NULL,
    time INTEGER NOT NULL,
    event TEXT NOT NULL,
    outcome TEXT NOT NULL,
    actor TEXT NOT NULL,
    actor_id TEXT,
    subject TEXT,
    text TEXT NOT NULL,
    note BLOB,
    previous BLOB NOT NULL,
    hash BLOB NOT NULL,
    note_digest BLOB,
    seal BLOB NOT NULL
) STRICT;
CREATE UNIQUE INDEX entries_seq ON entries (seq, hash);
CREATE INDEX entries_subject ON entries (subject) WHERE subject IS NOT NULL;
CREATE INDEX entries_actor ON entries (actor_id) WHERE actor_id IS NOT NULL;
CREATE INDEX entries_erasures ON entries (subject, time) WHERE event = 'history.erase';
-- The places between which the entries of a day lie. Times alone are not in order, since clocks differ.
CREATE TABLE days (day INTEGER PRIMARY KEY, first_place INTEGER NOT NULL, last_place INTEGER NOT NULL) STRICT;
CREATE TABLE users (subject TEXT PRIMARY KEY, seen INTEGER NOT NULL, user BLOB NOT NULL) STRICT;
CREATE INDEX users_seen ON users (seen);
