-- Seller protection, notices of providers, and rounded amounts.

ALTER TABLE payments
    ADD COLUMN ship_to         jsonb,
    ADD COLUMN notices         text[],
    ADD COLUMN provider_reason text,
    ADD COLUMN rounding        numeric(19, 4);
COMMENT ON COLUMN payments.ship_to IS 'The order''s address, if the provider protects sellers; erased with the order''s';
COMMENT ON COLUMN payments.provider_reason IS 'The provider''s code for why it holds or refused the payment';
COMMENT ON COLUMN payments.rounding IS 'How much less than amount the provider is asked to charge';

ALTER TABLE refunds ADD COLUMN rounding numeric(19, 4);
COMMENT ON COLUMN refunds.rounding IS 'How much more than amount the provider is asked to refund; fixed before the first request';

ALTER TABLE disputes ADD COLUMN updated_at timestamptz, ADD COLUMN was_lost boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN disputes.was_lost IS 'Whether an earlier status was lost';
COMMENT ON COLUMN disputes.updated_at IS 'By the provider''s clock; if null, the status only moves forward';

ALTER TABLE paypal_orders
    ADD COLUMN refusals      integer NOT NULL DEFAULT 0,
    ADD COLUMN address_stamp text,
    ADD COLUMN trackers      text[]  NOT NULL DEFAULT '{}';
COMMENT ON COLUMN paypal_orders.refusals IS 'Refused captures after which the shopper could approve again';
COMMENT ON COLUMN paypal_orders.address_stamp IS 'Fingerprint of the address that PayPal has';
COMMENT ON COLUMN paypal_orders.trackers IS 'Fingerprints of the trackers that the shop sent; it cancels no others';
