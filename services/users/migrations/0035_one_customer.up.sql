ALTER TABLE users
    ADD COLUMN account_id uuid,
    ADD COLUMN own_guests uuid[],
    ADD COLUMN former_emails text[],
    ADD COLUMN last_contact jsonb,
    ADD COLUMN erased_at timestamptz;
COMMENT ON COLUMN users.account_id IS 'The account that a guest has joined. A guest without one belongs to the verified account with its address';
COMMENT ON COLUMN users.own_guests IS 'The latest guests who joined this account by logging in, oldest first';
COMMENT ON COLUMN users.former_emails IS 'The latest verified addresses that the account has left, oldest first';
COMMENT ON COLUMN users.last_contact IS 'The addresses of a closed user, until the orders service has erased their data';
COMMENT ON COLUMN users.erased_at IS 'When the orders service had erased a closed user, or let a guest expire';

CREATE OR REPLACE FUNCTION erase_addresses() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.addresses := NULL;
    NEW.previous_emails := NULL;
    NEW.former_emails := NULL;
    RETURN NEW;
END $$;

CREATE TRIGGER new_ties_are_listed AFTER UPDATE OF account_id, email_verified ON users
    FOR EACH ROW WHEN (NEW.account_id IS DISTINCT FROM OLD.account_id OR NEW.email_verified AND NOT OLD.email_verified)
    EXECUTE FUNCTION list_user();

-- Release 0.6.0 closes every guest after 180 days. It marks a requested closure later in the same transaction.
CREATE FUNCTION refuse_expiry_by_age() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    IF NOT (SELECT closed_on_request FROM users WHERE id = NEW.id) THEN
        RAISE EXCEPTION 'guests no longer expire by their age; upgrade this process';
    END IF;
    RETURN NULL;
END $$;
CREATE CONSTRAINT TRIGGER guests_outlive_release_0_6 AFTER UPDATE OF deleted_at ON users DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW WHEN (NEW.is_guest AND OLD.deleted_at IS NULL AND NEW.deleted_at IS NOT NULL
        AND NEW.erased_at IS NULL AND NOT NEW.closed_on_request)
    EXECUTE FUNCTION refuse_expiry_by_age();
