-- Waits for autovacuum without blocking the services.
LOCK products IN SHARE UPDATE EXCLUSIVE MODE;
-- Since 0.4.0, searches read search_documents.
DROP INDEX IF EXISTS products_search, products_parts;
