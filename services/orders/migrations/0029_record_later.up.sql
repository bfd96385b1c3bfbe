ALTER TABLE order_refunds ADD COLUMN record_later boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN order_refunds.record_later IS 'the refund of a bank transfer stays due until staff record it';
