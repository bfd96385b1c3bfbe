ALTER TABLE apps DROP COLUMN older_secrets;
