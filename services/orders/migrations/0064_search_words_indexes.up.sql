-- online: indexes
CREATE INDEX IF NOT EXISTS order_keys_words ON order_keys USING gin (words) WITH (gin_pending_list_limit = 256);
CREATE INDEX IF NOT EXISTS imported_orders_all_words ON imported_orders USING gin ((words || imported_words(record)));
