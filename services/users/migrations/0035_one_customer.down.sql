DROP TRIGGER guests_outlive_release_0_6 ON users;
DROP FUNCTION refuse_expiry_by_age();
DROP TRIGGER new_ties_are_listed ON users;
CREATE OR REPLACE FUNCTION erase_addresses() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.addresses := NULL;
    NEW.previous_emails := NULL;
    RETURN NEW;
END $$;
ALTER TABLE users DROP COLUMN account_id, DROP COLUMN own_guests, DROP COLUMN former_emails, DROP COLUMN last_contact,
    DROP COLUMN erased_at;
