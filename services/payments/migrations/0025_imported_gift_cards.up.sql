-- The first entry of an imported card has an id that is derived from the card's id in the previous shop.
ALTER TABLE gift_cards
    ADD COLUMN replaces        text,
    ADD COLUMN source_disabled boolean,
    ADD COLUMN code_sent       boolean,
    ADD COLUMN created_by      uuid,
    ADD COLUMN changed_by      uuid;
COMMENT ON COLUMN gift_cards.replaces IS 'For an imported card, the last characters of its code in the previous shop';
COMMENT ON COLUMN gift_cards.source_disabled IS 'Whether an import has disabled it. No later one does, so staff can enable it';
COMMENT ON COLUMN gift_cards.created_by IS 'An import, as is changed_by, so that a repeated batch has the same outcomes';
