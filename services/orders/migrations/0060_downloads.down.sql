ALTER TABLE orders DROP COLUMN download_consent_at;
ALTER TABLE order_items DROP COLUMN download;
