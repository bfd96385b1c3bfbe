ALTER TABLE products ADD COLUMN shipping_class text;
COMMENT ON COLUMN products.shipping_class IS 'As entered; null if the variant has none';
