DROP TABLE import_downloads, picture_sources, picture_sizes;
DROP INDEX imports_downloading;
UPDATE imports SET status = 'completed' WHERE status = 'downloading';
ALTER TABLE imports
    DROP COLUMN allows_private_hosts,
    DROP CONSTRAINT imports_status,
    ADD CONSTRAINT imports_status CHECK (
        status IN ('uploading', 'previewing', 'ready', 'importing', 'completed', 'failed', 'cancelled'));
