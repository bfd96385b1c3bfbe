-- A migration of its own, so that checkouts do not wait for it: the previous one locks orders until its commit.
INSERT INTO customer_changes (user_id) SELECT DISTINCT user_id FROM orders ORDER BY user_id;
