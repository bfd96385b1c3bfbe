-- online: batches of orders by id
INSERT INTO customer_changes (user_id) SELECT user_id FROM orders WHERE newsletter_consent_at IS NOT NULL;
