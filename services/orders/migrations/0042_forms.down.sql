COMMENT ON COLUMN customers.created_by_staff IS NULL;
DROP TABLE form_submissions;
