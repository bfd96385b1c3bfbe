DELETE FROM old_urls WHERE target IS NOT NULL;
ALTER TABLE old_urls
    DROP CONSTRAINT old_urls_one_target,
    DROP COLUMN target,
    ADD CONSTRAINT old_urls_one_target CHECK (num_nonnulls(group_id, category_id) = 1);

ALTER TABLE imported_categories DROP COLUMN source, DROP COLUMN image_url;
COMMENT ON TABLE imported_categories IS 'The name and parent with which an import created a category';
