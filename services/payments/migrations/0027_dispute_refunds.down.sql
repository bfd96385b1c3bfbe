ALTER TABLE disputes DROP COLUMN refund_references;
