DROP INDEX products_by_barcode;
