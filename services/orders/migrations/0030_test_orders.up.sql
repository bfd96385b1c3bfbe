ALTER TABLE orders ADD COLUMN test boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN orders.test IS 'whether its payment moved no real money; reconciliation sets it if an older release processed the payment';

ALTER TABLE invoices ADD COLUMN test boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN invoices.test IS 'whether the document is marked as a test, and numbered in a test series';
