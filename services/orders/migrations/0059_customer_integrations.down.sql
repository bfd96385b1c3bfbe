DROP FUNCTION record_customer_event CASCADE;
DROP TABLE customer_events;
DROP FUNCTION merged_metadata;
ALTER TABLE customers DROP COLUMN metadata, DROP COLUMN private_metadata;
