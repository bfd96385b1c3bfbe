-- Smaller sizes of stored images, and the download of an import's images.

CREATE TABLE picture_sizes (
    file         text    NOT NULL REFERENCES pictures (file) ON DELETE CASCADE,
    size         integer NOT NULL,
    content_type text,
    bytes        bytea,
    PRIMARY KEY (file, size)
);
COMMENT ON COLUMN picture_sizes.size IS 'The longest side in pixels';
COMMENT ON COLUMN picture_sizes.bytes IS 'Null: the full image serves as this size';
ALTER TABLE picture_sizes ALTER COLUMN bytes SET STORAGE EXTERNAL;

CREATE TABLE picture_sources (
    url  text COLLATE "C" NOT NULL PRIMARY KEY,
    file text             NOT NULL REFERENCES pictures (file) ON DELETE CASCADE
);
COMMENT ON TABLE picture_sources IS 'Downloaded URLs, in their https form. Imports replace them with the stored image';
CREATE INDEX picture_sources_by_file ON picture_sources (file);

CREATE TABLE import_downloads (
    id        bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    import_id uuid        NOT NULL REFERENCES imports (id) ON DELETE CASCADE,
    group_id  uuid        NOT NULL,
    line      integer     NOT NULL,
    url       text        NOT NULL,
    attempts  integer     NOT NULL DEFAULT 0,
    due_at    timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE import_downloads IS 'Pending downloads, one per product and image. A finished one is deleted';
COMMENT ON COLUMN import_downloads.due_at IS 'The time of the next attempt, or the end of the current lease';
CREATE INDEX import_downloads_queue ON import_downloads (import_id, due_at, id);

ALTER TABLE imports
    ADD COLUMN allows_private_hosts boolean NOT NULL DEFAULT false,
    DROP CONSTRAINT imports_status,
    ADD CONSTRAINT imports_status CHECK (
        status IN ('uploading', 'previewing', 'ready', 'importing', 'downloading', 'completed', 'failed', 'cancelled'));
COMMENT ON COLUMN imports.allows_private_hosts IS 'The setting of the process that started the import, so that all workers agree';
CREATE INDEX imports_downloading ON imports (updated_at) WHERE status = 'downloading';
