DROP TABLE declined_payments;
DROP TRIGGER orders_erase_checkout_details ON orders;
DROP FUNCTION erase_checkout_details;
ALTER TABLE orders DROP COLUMN customer_note, DROP COLUMN newsletter_consent_at, DROP COLUMN network;
