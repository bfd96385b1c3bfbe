CREATE OR REPLACE FUNCTION erase_addresses() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.addresses := NULL;
    RETURN NEW;
END $$;
ALTER TABLE users DROP COLUMN previous_emails, DROP COLUMN closed_on_request;
