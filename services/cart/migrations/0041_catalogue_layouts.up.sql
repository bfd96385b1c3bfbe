-- One layout for all product pages and one for all category pages. No page's slug can contain an @.
ALTER TABLE layouts
    DROP CONSTRAINT layouts_check,
    ADD CONSTRAINT layouts_check
        CHECK (slug = coalesce(page, '') OR page IS NULL AND slug IN ('@product', '@category')) NOT VALID;
