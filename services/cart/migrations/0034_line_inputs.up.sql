ALTER TABLE cart_items ADD COLUMN inputs jsonb;
COMMENT ON COLUMN cart_items.inputs IS 'The filled inputs, without their values; price includes their surcharges';
CREATE FUNCTION surcharge_of(inputs jsonb) RETURNS numeric LANGUAGE sql IMMUTABLE AS $$
    SELECT coalesce(sum((input #>> '{surcharge,amount}')::numeric), 0) FROM jsonb_array_elements(inputs) AS filled (input)
$$;
