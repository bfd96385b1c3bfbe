ALTER TABLE orders ADD COLUMN download_consent_at timestamptz;
COMMENT ON COLUMN orders.download_consent_at IS 'when the shopper gave up the right of withdrawal for the downloads of the checkout';

ALTER TABLE order_items ADD COLUMN download boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN order_items.download IS 'whether the variant had files when it was ordered';
