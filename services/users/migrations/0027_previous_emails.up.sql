ALTER TABLE users
    ADD COLUMN previous_emails jsonb,
    ADD COLUMN closed_on_request boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN users.previous_emails IS 'Addresses that keep earlier gift card codes: a list of {email, replaced_at}, oldest first';
COMMENT ON COLUMN users.closed_on_request IS 'False for an expired guest, and for a closure by 0.4.0 or earlier';

CREATE OR REPLACE FUNCTION erase_addresses() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.addresses := NULL;
    NEW.previous_emails := NULL;
    RETURN NEW;
END $$;
