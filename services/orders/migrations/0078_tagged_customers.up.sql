-- online: batches of customers by id
INSERT INTO tag_changes (customer_id) SELECT id FROM customers WHERE tags <> '{}' ON CONFLICT DO NOTHING;
