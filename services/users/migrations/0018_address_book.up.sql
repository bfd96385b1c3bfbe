-- NOT VALID skips the scan of existing rows, in which the column is null.
ALTER TABLE users ADD COLUMN addresses jsonb,
    ADD CONSTRAINT users_addresses_within_limit CHECK (jsonb_array_length(addresses) <= 20) NOT VALID;
COMMENT ON COLUMN users.addresses IS 'The address book: a list of {id, address, is_default}, with the default first';

-- A trigger, so that an account that the previous release or a restore closes loses its addresses, too.
CREATE FUNCTION erase_addresses() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.addresses := NULL;
    RETURN NEW;
END $$;
CREATE TRIGGER users_erase_addresses BEFORE UPDATE OF deleted_at ON users
    FOR EACH ROW WHEN (NEW.deleted_at IS NOT NULL) EXECUTE FUNCTION erase_addresses();
