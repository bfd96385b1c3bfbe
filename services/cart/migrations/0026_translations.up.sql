-- Translations of pages, menus, sections, shipping methods and the texts in the settings.
CREATE TABLE translations (
    id       text  COLLATE "C" NOT NULL,
    language text  NOT NULL,
    texts    jsonb NOT NULL,
    PRIMARY KEY (language, id)
);

CREATE TABLE translated_pages (
    original uuid NOT NULL REFERENCES page_versions ON DELETE CASCADE,
    language text NOT NULL,
    version  uuid NOT NULL UNIQUE REFERENCES page_versions ON DELETE CASCADE,
    PRIMARY KEY (original, language)
);
COMMENT ON TABLE translated_pages IS 'A translated page is a version of its own, so that an order names the very terms that were shown';

ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'destination.set', 'destination.remove', 'shop.update',
        'page.save', 'page.delete', 'discount.create', 'discount.update', 'discount.generate_codes', 'tax_rate.set',
        'tax_rate.remove', 'tax_rate.import', 'shipping_method.create', 'shipping_method.update',
        'shipping_method.delete', 'menu.save', 'sections.save', 'translations.save')) NOT VALID;
