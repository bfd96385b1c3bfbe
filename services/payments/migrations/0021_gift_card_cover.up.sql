ALTER TABLE payments ADD COLUMN excess jsonb;
COMMENT ON COLUMN payments.excess IS 'By reference: the part of a refund or chargeback at the provider that exceeds what was left of the payment';

ALTER TABLE gift_cards ADD COLUMN blocked_until timestamptz;
COMMENT ON COLUMN gift_cards.blocked_until IS 'Orders placed before this time cannot spend it, because its purchase is being cancelled';

ALTER TABLE gift_card_entries ADD COLUMN cause text;
COMMENT ON COLUMN gift_card_entries.cause IS 'The refund behind a withdrawal or its reversal: its id, or its reference if it began at the provider';
