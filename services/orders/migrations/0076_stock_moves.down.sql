DROP FUNCTION record_parcel_moves, record_restock_moves, locate_restock_moves CASCADE;
DROP TABLE stock_moves;
