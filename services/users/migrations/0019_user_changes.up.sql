-- The change feed of users (ADR 53). It has a table of its own, because most users are guests who never change.
CREATE TABLE user_changes (
    id              uuid PRIMARY KEY,
    change_position bigint
);
COMMENT ON COLUMN user_changes.change_position IS 'Position in the change feed; null from a change until the feed is next read';
CREATE INDEX user_changes_by_position ON user_changes (change_position, id);

-- The clock keeps new positions above the cursors that readers hold when an older backup is restored.
CREATE FUNCTION number_changes(batch integer) RETURNS void LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
    ids  uuid[];
    base bigint;
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('users.user_changes')::bigint);
    ids := ARRAY(SELECT id FROM user_changes WHERE change_position IS NULL
                 ORDER BY change_position, id LIMIT batch FOR UPDATE SKIP LOCKED);
    base := greatest((SELECT max(change_position) FROM user_changes), (extract(epoch FROM clock_timestamp()) * 1000000)::bigint);
    UPDATE user_changes SET change_position = base + array_position(ids, id) WHERE id = ANY (ids);
END $$;

-- Triggers, so that the previous release and a restore are listed too.
CREATE FUNCTION list_user() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO user_changes (id) VALUES (NEW.id) ON CONFLICT (id) DO UPDATE SET change_position = NULL;
    RETURN NULL;
END $$;
CREATE TRIGGER accounts_are_listed AFTER INSERT ON users FOR EACH ROW WHEN (NOT NEW.is_guest) EXECUTE FUNCTION list_user();
CREATE TRIGGER users_are_listed_again AFTER UPDATE OF email, username ON users FOR EACH ROW
    WHEN ((NEW.email, NEW.username) <> (OLD.email, OLD.username)) EXECUTE FUNCTION list_user();
