ALTER TABLE carts DROP COLUMN quoted_discounts;
