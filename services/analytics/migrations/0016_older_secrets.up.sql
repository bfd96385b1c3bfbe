ALTER TABLE webhooks ADD COLUMN older_secrets text;
COMMENT ON COLUMN webhooks.older_secrets IS 'An encrypted list of the secrets before the previous one, with their expiries';
