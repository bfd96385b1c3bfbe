-- Without its condition, such a discount would apply to every unit.
UPDATE discounts SET terms = terms - 'buy_x_get_y', disabled = true WHERE terms ? 'buy_x_get_y';
ALTER TABLE discounts DROP COLUMN qualifying_categories;
