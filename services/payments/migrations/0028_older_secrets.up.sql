ALTER TABLE apps ADD COLUMN older_secrets text;
COMMENT ON COLUMN apps.older_secrets IS 'An encrypted list of the secrets before the previous one, with their expiries';
