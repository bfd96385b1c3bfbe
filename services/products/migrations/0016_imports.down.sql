DROP INDEX products_by_similar_sku;
DROP TABLE imported_variants, import_lines, import_chunks, imports;
