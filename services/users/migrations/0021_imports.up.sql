-- Customers of another shop (ADR 64). Each is a guest until an imported password or a reset link makes them an account.
ALTER TABLE users
    ADD COLUMN is_imported        boolean NOT NULL DEFAULT false,
    ADD COLUMN addresses_imported boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN users.addresses_imported IS 'The address book is as an import wrote it, so a later import may replace it';

CREATE TABLE imported_users (
    email_hash      bytea PRIMARY KEY,
    user_id         uuid  NOT NULL UNIQUE REFERENCES users (id),
    password_import uuid
);
COMMENT ON TABLE imported_users IS 'Outlives a change of address and an erasure, so that a later import undoes neither';
COMMENT ON COLUMN imported_users.email_hash IS 'SHA-256 of the email address in the other shop';
COMMENT ON COLUMN imported_users.password_import IS 'The first import with a password for this user; no later one sets it';

ALTER TABLE setup
    ADD COLUMN bcrypt_rounds integer NOT NULL DEFAULT 0,
    ADD COLUMN phpass_rounds integer NOT NULL DEFAULT 0;
COMMENT ON COLUMN setup.bcrypt_rounds IS 'Those of the slowest imported bcrypt hash, which every failed login matches';
COMMENT ON COLUMN setup.phpass_rounds IS 'Those of the slowest imported phpass hash, which every failed login matches';
