ALTER TABLE apps DROP COLUMN hides_methods;
