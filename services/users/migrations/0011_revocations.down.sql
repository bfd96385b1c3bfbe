DROP TRIGGER revoke_tokens ON users;
DROP FUNCTION revoke_tokens();
ALTER TABLE users DROP COLUMN tokens_revoked_at;
