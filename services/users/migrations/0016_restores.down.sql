ALTER TABLE setup DROP COLUMN restored_at;
