-- online: indexes
CREATE INDEX IF NOT EXISTS users_of_account ON users (account_id) WHERE account_id IS NOT NULL;
CREATE INDEX IF NOT EXISTS users_to_erase ON users (id)
    WHERE deleted_at IS NOT NULL AND erased_at IS NULL AND (closed_on_request OR NOT is_guest);
