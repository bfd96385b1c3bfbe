-- Menus and sections (ADR 58).
CREATE TABLE menus (
    handle   text    PRIMARY KEY,
    revision integer NOT NULL,
    items    jsonb   NOT NULL
);

CREATE TABLE layouts (
    slug             text    PRIMARY KEY, -- empty for the home page
    page             text    UNIQUE CONSTRAINT layouts_page REFERENCES pages ON DELETE CASCADE,
    revision         integer NOT NULL,
    draft            jsonb   NOT NULL,
    draft_images     text[]  NOT NULL,
    published        jsonb,
    published_images text[],
    CHECK (slug = coalesce(page, ''))
);

ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'destination.set', 'destination.remove', 'shop.update',
        'page.save', 'page.delete', 'discount.create', 'discount.update', 'discount.generate_codes', 'tax_rate.set',
        'tax_rate.remove', 'tax_rate.import', 'shipping_method.create', 'shipping_method.update',
        'shipping_method.delete', 'menu.save', 'sections.save')) NOT VALID;
