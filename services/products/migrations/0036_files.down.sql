DROP TABLE product_files, file_uploads;
DELETE FROM pictures WHERE file LIKE 'part:%';
ALTER TABLE pictures
    DROP CONSTRAINT pictures_file_name,
    ADD CONSTRAINT pictures_file_name CHECK (file ~ '^[A-Za-z0-9._-]{1,200}$');
