-- Files that buyers download. See ADR 79.

CREATE TABLE file_uploads (
    id             uuid        NOT NULL PRIMARY KEY,
    product_id     uuid        NOT NULL,
    file_id        uuid        NOT NULL,
    name           text        NOT NULL,
    size_bytes     integer     NOT NULL,
    received_bytes integer     NOT NULL DEFAULT 0,
    used_at        timestamptz NOT NULL DEFAULT now(),
    CONSTRAINT file_uploads_within_size CHECK (received_bytes BETWEEN 0 AND size_bytes)
);
COMMENT ON TABLE file_uploads IS 'The content of a file. Its parts are the rows of pictures named part:{id}:{number}';
COMMENT ON COLUMN file_uploads.file_id IS 'The file that the last part creates or replaces';
COMMENT ON COLUMN file_uploads.used_at IS 'When it last received a part or lost a file; unused uploads are pruned a day later';

CREATE TABLE product_files (
    id         uuid        NOT NULL PRIMARY KEY,
    product_id uuid        NOT NULL,
    upload_id  uuid        NOT NULL REFERENCES file_uploads (id),
    updated_at timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE product_files IS 'Files of variants, deleted variants included. Duplicates share an upload';
CREATE INDEX product_files_by_product ON product_files (product_id);
CREATE INDEX product_files_by_upload ON product_files (upload_id);

-- No release serves a name with a colon as an image.
ALTER TABLE pictures
    DROP CONSTRAINT pictures_file_name,
    ADD CONSTRAINT pictures_file_name CHECK (file ~ '^[A-Za-z0-9._:-]{1,200}$') NOT VALID;
