ALTER TABLE products ADD COLUMN tax_class text, ADD COLUMN requires_shipping boolean NOT NULL DEFAULT true;
COMMENT ON COLUMN products.tax_class IS 'As entered; null is the standard class';
