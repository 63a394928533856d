-- The tables in PostgreSQL. docs/history.md describes the columns.
CREATE TABLE passquorum_store (format bigint NOT NULL, realm bytea NOT NULL, start bytea);
CREATE TABLE passquorum_entries (
    place bigint PRIMARY KEY,
    seq bigint NOT NULL,
    time timestamptz(3) NOT NULL,
    event text NOT NULL,
    outcome text NOT NULL,
    actor text NOT NULL,
    actor_id text COLLATE "C",
    subject text COLLATE "C",
    text text NOT NULL,
    note text,
    previous bytea NOT NULL,
    hash bytea NOT NULL UNIQUE,
    note_digest bytea,
    seal bytea NOT NULL
);
CREATE INDEX ON passquorum_entries (subject, place) WHERE subject IS NOT NULL;
CREATE INDEX ON passquorum_entries (actor_id, place) WHERE actor_id IS NOT NULL;
CREATE INDEX ON passquorum_entries (subject, time) WHERE event = 'history.erase';
CREATE INDEX ON passquorum_entries (place) WHERE note IS NOT NULL;
-- The places between which the entries of a day lie. Times alone are not in order, since clocks differ.
CREATE TABLE passquorum_days (day bigint PRIMARY KEY, first_place bigint NOT NULL, last_place bigint NOT NULL);
CREATE TABLE passquorum_users (
    subject text COLLATE "C" PRIMARY KEY,
    connection uuid NOT NULL,
    name text NOT NULL,
    unit text,
    policy uuid,
    registration text NOT NULL,
    password_expires timestamptz(3),
    seen timestamptz(3) NOT NULL
);
CREATE INDEX ON passquorum_users (seen);
