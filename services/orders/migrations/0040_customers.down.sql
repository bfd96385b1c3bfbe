DROP FUNCTION queue_buyers CASCADE;
DROP TABLE user_feed, customer_changes, customer_users, customers;
