ALTER TABLE gift_cards DROP COLUMN replaces, DROP COLUMN source_disabled, DROP COLUMN code_sent, DROP COLUMN created_by, DROP COLUMN changed_by;
