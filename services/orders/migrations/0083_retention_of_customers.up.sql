-- online: batches of customers by id
INSERT INTO retention_start (singleton) SELECT true FROM customers LIMIT 1 ON CONFLICT DO NOTHING;
