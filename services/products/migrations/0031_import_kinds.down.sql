DROP TABLE moved_records, moved_files;
DELETE FROM imports WHERE kind <> 'products' OR options ? 'keep_edits';
ALTER TABLE imports DROP COLUMN kind, DROP COLUMN allowed_kinds;
