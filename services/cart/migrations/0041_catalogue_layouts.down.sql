DELETE FROM layouts WHERE slug IN ('@product', '@category');

ALTER TABLE layouts
    DROP CONSTRAINT layouts_check,
    ADD CONSTRAINT layouts_check CHECK (slug = coalesce(page, ''));
