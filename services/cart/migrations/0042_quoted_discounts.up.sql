ALTER TABLE carts ADD COLUMN quoted_discounts uuid[];
COMMENT ON COLUMN carts.quoted_discounts IS 'The discounts of apps in the shopper''s last quote, without which a checkout is refused';
