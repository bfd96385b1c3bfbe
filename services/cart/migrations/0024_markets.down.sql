ALTER TABLE carts DROP COLUMN market, DROP COLUMN has_list_prices;
