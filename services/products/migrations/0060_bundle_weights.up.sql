ALTER TABLE products ADD COLUMN contents_weight jsonb;
COMMENT ON COLUMN products.contents_weight IS 'Of a bundle: the weight of its contents, as its last event stated it';
