ALTER TABLE identities DROP COLUMN is_proven;
