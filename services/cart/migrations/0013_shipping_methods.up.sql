-- Shipping methods, the tax rule for shipping, and the audit actions of all pricing rules.
ALTER TABLE destinations
    ADD COLUMN shipping_tax text NOT NULL DEFAULT 'proportional',
    ADD CONSTRAINT destinations_shipping_tax CHECK (shipping_tax IN ('proportional', 'highest_rate', 'untaxed'));

ALTER TABLE destination_revisions ADD COLUMN tax_revision uuid;
COMMENT ON COLUMN destination_revisions.tax_revision IS 'Replaced together with revision when tax rates change; null before the first';

CREATE TABLE shipping_methods (
    id               uuid          PRIMARY KEY,
    destination_id   uuid          NOT NULL REFERENCES destinations ON DELETE CASCADE,
    name             text,
    pickup           boolean       NOT NULL,
    description      text,
    currency         char(3)       NOT NULL,
    price            numeric(19,4),
    free_from        numeric(19,4),
    min_weight_grams integer,
    max_weight_grams integer,
    min_subtotal     numeric(19,4),
    max_subtotal     numeric(19,4),
    min_days         integer,
    max_days         integer,
    CONSTRAINT shipping_methods_default CHECK (
        CASE WHEN id = destination_id THEN price IS NULL AND free_from IS NULL ELSE price IS NOT NULL AND name IS NOT NULL END),
    CONSTRAINT shipping_methods_not_negative CHECK (
        least(price, free_from, min_weight_grams, max_weight_grams, min_subtotal, max_subtotal, min_days, max_days) >= 0),
    CONSTRAINT shipping_methods_ranges CHECK (
        min_weight_grams <= max_weight_grams AND min_subtotal <= max_subtotal AND min_days <= max_days)
);
COMMENT ON TABLE shipping_methods IS
    'A zone''s default method has the zone''s id and its price in destinations; it has a row here only once it was edited';
CREATE INDEX shipping_methods_of_destination ON shipping_methods (destination_id);

ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'destination.set', 'destination.remove', 'shop.update',
        'page.save', 'page.delete', 'discount.create', 'discount.update', 'discount.generate_codes', 'tax_rate.set',
        'tax_rate.remove', 'tax_rate.import', 'shipping_method.create', 'shipping_method.update',
        'shipping_method.delete'));
