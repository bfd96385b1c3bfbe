-- Roles keep the name REPORTS_READ, which 0.6.0 skips.
ALTER TABLE api_keys DROP COLUMN predates_reports;
