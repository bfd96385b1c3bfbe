ALTER TABLE payments ADD COLUMN test boolean;
COMMENT ON COLUMN payments.test IS 'Whether the charge was settled without real money; null while it is pending, or if an older release settled it';
