ALTER TABLE orders ADD COLUMN cancelled_by_staff boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN orders.cancelled_by_staff IS 'cancel_reason is for staff only; earlier releases do not set it';
