-- online: indexes
CREATE INDEX IF NOT EXISTS products_by_barcode ON products (ltrim(barcode, '0')) WHERE barcode IS NOT NULL;
