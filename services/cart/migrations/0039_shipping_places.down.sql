CREATE OR REPLACE FUNCTION split_zones() RETURNS void LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
    leaver destinations;
    heir   destinations;
BEGIN
    LOOP
        SELECT d.* INTO leaver FROM destinations d
        WHERE d.zone_id IS NOT NULL AND (
            EXISTS (SELECT 1 FROM (SELECT shipping, free_from, tax_included FROM destinations WHERE zone_id = d.zone_id
                                   GROUP BY 1, 2, 3 ORDER BY min(updated_at), count(*) DESC, 1, 2, 3 LIMIT 1) AS shared
                    WHERE (shared.shipping, shared.free_from, shared.tax_included)
                          IS DISTINCT FROM (d.shipping, d.free_from, d.tax_included))
            OR EXISTS (SELECT 1 FROM destinations older
                       WHERE older.zone_id = d.zone_id AND older.updated_at < d.updated_at
                         AND ((older.shipping_tax, older.shipping_excludes_tax, older.shipping_tax_class)
                              IS DISTINCT FROM (d.shipping_tax, d.shipping_excludes_tax, d.shipping_tax_class)
                              OR older.tax_percent + d.tax_percent = 0 AND (older.tax_category, older.exemption_reason)
                                 IS DISTINCT FROM (d.tax_category, d.exemption_reason))))
        ORDER BY d.updated_at LIMIT 1;
        EXIT WHEN NOT FOUND;
        IF leaver.id = leaver.zone_id THEN
            -- This row has the zone's methods, so another country moves into it.
            DELETE FROM destinations
            WHERE id = (SELECT id FROM destinations WHERE zone_id = leaver.id AND id <> leaver.id LIMIT 1)
            RETURNING * INTO heir;
            UPDATE destinations
            SET country_code = heir.country_code, shipping = heir.shipping, free_from = heir.free_from,
                tax_percent = heir.tax_percent, exact_tax_percent = heir.exact_tax_percent, tax_included = heir.tax_included,
                shipping_tax = heir.shipping_tax, tax_category = heir.tax_category, exemption_reason = heir.exemption_reason,
                shipping_excludes_tax = heir.shipping_excludes_tax, shipping_tax_class = heir.shipping_tax_class,
                updated_at = heir.updated_at, left_zone_id = heir.left_zone_id
            WHERE id = leaver.id;
            leaver.id := heir.id;
            INSERT INTO destinations SELECT (leaver).*;
        END IF;
        UPDATE destinations SET left_zone_id = zone_id, zone_id = NULL, zone_name = NULL WHERE id = leaver.id;
        -- Methods are sorted by id, so a copy's id keeps the beginning.
        INSERT INTO shipping_methods (id, destination_id, name, pickup, description, currency, price, free_from,
                                      min_weight_grams, max_weight_grams, min_subtotal, max_subtotal, min_days, max_days, pickup_place, surcharges, location_id)
        SELECT CASE WHEN id = destination_id THEN leaver.id
                    ELSE (left(id::text, 24) || right(gen_random_uuid()::text, 12))::uuid END,
               leaver.id, name, pickup, description, currency, price, free_from,
               min_weight_grams, max_weight_grams, min_subtotal, max_subtotal, min_days, max_days, pickup_place, surcharges, location_id
        FROM shipping_methods WHERE destination_id = leaver.zone_id;
        UPDATE destination_revisions SET revision = gen_random_uuid();
    END LOOP;
END $$;

ALTER TABLE apps DROP COLUMN hides_methods;
ALTER TABLE shipping_methods DROP COLUMN regions, DROP COLUMN excluded_regions, DROP COLUMN postal_codes, DROP COLUMN excluded_postal_codes;
