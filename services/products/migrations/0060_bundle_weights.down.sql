ALTER TABLE products DROP COLUMN contents_weight;
