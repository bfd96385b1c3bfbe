-- online: indexes
CREATE INDEX IF NOT EXISTS products_by_field ON products USING gin (metadata jsonb_path_ops) WHERE metadata IS NOT NULL;
