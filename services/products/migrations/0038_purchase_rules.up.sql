ALTER TABLE products ADD COLUMN rules jsonb;
COMMENT ON COLUMN products.rules IS 'Inputs, quantity rule and downloads; NULL without any';
