-- Card holds (ADR 92).
ALTER TABLE orders ADD COLUMN hold numeric(19, 4), ADD COLUMN hold_lost boolean NOT NULL DEFAULT false,
    ADD COLUMN was_held boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN orders.hold IS 'The most of balance_due that an open card hold pays';
COMMENT ON COLUMN orders.hold_lost IS 'Whether a card hold was to pay balance_due, and has ended without a capture';
COMMENT ON COLUMN orders.was_held IS 'Whether the order was confirmed with a card hold';
