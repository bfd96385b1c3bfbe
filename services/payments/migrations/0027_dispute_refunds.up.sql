ALTER TABLE disputes ADD COLUMN refund_references text[] NOT NULL DEFAULT '{}';
COMMENT ON COLUMN disputes.refund_references IS 'The provider''s ids of the refunds that pay the dispute out';
