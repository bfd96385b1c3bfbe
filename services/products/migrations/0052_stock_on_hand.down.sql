DROP FUNCTION counted_stock, can_be_bought, least_quantity, bundle_of, next_delivery, committed_units;
DROP FUNCTION reduce_shortage, forget_untracked_sales CASCADE;
DROP TABLE changed_bundles, bundle_components, stock_backfill, untracked_sales, incoming_stock, stock_movements,
    stock_levels, locations;
ALTER TABLE products DROP CONSTRAINT products_stock_not_negative,
    DROP COLUMN is_bundle, DROP COLUMN low_stock_threshold, DROP COLUMN shortage,
    ADD CONSTRAINT products_stock_not_negative CHECK (stock_quantity >= 0 OR stock_policy <> 'tracked');
ALTER TABLE edit_holds DROP COLUMN advanced;
ALTER TABLE order_holds DROP COLUMN units_version, DROP COLUMN bundles;
ALTER TABLE inventory_reservations DROP COLUMN settled;
ALTER TABLE inventory_history DROP COLUMN has_movements;
