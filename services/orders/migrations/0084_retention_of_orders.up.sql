-- online: batches of orders by id
INSERT INTO retention_start (singleton) SELECT true FROM orders LIMIT 1 ON CONFLICT DO NOTHING;
