DROP TABLE paypal_orders;
ALTER TABLE stripe_sessions DROP COLUMN all_methods;
