ALTER TABLE imported_variants DROP COLUMN source_product_id, DROP COLUMN source_product_sku, DROP COLUMN source_variant_id,
    DROP COLUMN marked_out_of_stock;
