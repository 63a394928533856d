-- What the entries lack for webhooks that still wait for them. Earlier releases ignore the table. `record` and `detail` are
-- encrypted; `detail` is apart, because it is erased with the entry's note.
CREATE TABLE IF NOT EXISTS pending (seq INTEGER PRIMARY KEY, entry INTEGER NOT NULL, record BLOB NOT NULL, detail BLOB) STRICT;
CREATE TRIGGER IF NOT EXISTS pending_erasure AFTER UPDATE OF note ON entries WHEN new.note IS NULL
BEGIN UPDATE pending SET detail = NULL WHERE seq = new.seq AND entry = new.place; END;
CREATE TRIGGER IF NOT EXISTS pending_expiry AFTER DELETE ON entries
BEGIN DELETE FROM pending WHERE seq = old.seq AND entry = old.place; END;
-- A restore or recovery uses numbers again.
CREATE TRIGGER IF NOT EXISTS pending_fork AFTER INSERT ON entries
BEGIN DELETE FROM pending WHERE seq >= new.seq; END;
