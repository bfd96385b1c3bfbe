-- online: indexes
CREATE INDEX IF NOT EXISTS products_by_field ON products USING gin (field_hashes) WHERE field_hashes IS NOT NULL;
