ALTER TABLE carts DROP COLUMN discount_codes;
DROP TABLE wrong_codes, redemption_keys, redemptions, discount_codes, discounts;
