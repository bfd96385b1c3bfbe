ALTER TABLE carts ADD COLUMN market jsonb, ADD COLUMN has_list_prices boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN carts.market IS 'The country and currency that the shopper chose; NULL for the base market';
COMMENT ON COLUMN carts.has_list_prices IS
    'A price list has priced a line, so the prices come from the products service and not from the read model';
